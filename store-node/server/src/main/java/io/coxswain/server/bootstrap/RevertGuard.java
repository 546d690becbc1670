package io.coxswain.server.bootstrap;

import io.coxswain.api.peer.AppliedProgress;
import io.coxswain.raft.ConfChange;
import io.coxswain.raft.Payload;
import io.coxswain.server.fault.StoreFault;
import io.coxswain.server.wal.RecoveredLog;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Finds out that this member's data directory was reverted, from what its peers remember. Thread-safe.
///
/// Every member tells the others how far it has applied the log, and hears the highest such index back whenever it connects. An applied
/// entry is committed and on the member's own disk, so no crash and no later leader can remove it.
public final class RevertGuard {
  private final long bootId;
  private final RevertMarker marker;
  private final Consumer<StoreFault> onReverted;

  /// Reports of peers that arrived before the WAL was read.
  private final Map<Long, AppliedProgress> early = new HashMap<>();

  private volatile @Nullable Opened opened;

  /// The WAL as this process found it.
  ///
  /// @param removed members that it removes. `--force-new-cluster` drops entries that they rightly remember
  public record Start(long lastIndex, Set<Long> removed) {
    public static Start of(RecoveredLog log) {
      return new Start(
          log.lastIndex(),
          log.membershipChanges().stream()
              .<Long>mapMulti((entry, ids) -> {
                if (entry.payload() instanceof Payload.Membership(ConfChange change)
                    && change.kind() == ConfChange.Kind.REMOVE) {
                  ids.accept(change.memberId());
                }
              })
              .collect(Collectors.toUnmodifiableSet()));
    }
  }

  private record Opened(Start start, LongSupplier appliedIndex) {}

  /// @param onReverted ends the process
  public RevertGuard(long bootId, RevertMarker marker, Consumer<StoreFault> onReverted) {
    this.bootId = bootId;
    this.marker = marker;
    this.onReverted = onReverted;
  }

  /// To be called before the member takes part.
  public synchronized void open(Start start, LongSupplier appliedIndex) {
    opened = new Opened(start, appliedIndex);
    early.forEach(this::check);
  }

  /// The index that this member reports to its peers.
  public long appliedIndex() {
    Opened now = opened;
    return now == null ? 0 : now.appliedIndex.getAsLong();
  }

  /// Compares what a peer remembers of this member with what is there.
  public synchronized void check(long peer, AppliedProgress remembered) {
    Opened now = opened;
    if (now == null) {
      early.put(peer, remembered);
      return;
    }
    // The process itself is older than its own reports if a VM was resumed with its memory.
    long own = remembered.getBootId() == bootId ? appliedIndex() : now.start.lastIndex;
    if (remembered.getIndex() > own && !now.start.removed.contains(peer)) {
      onReverted.accept(marker.record(peer, remembered.getIndex()));
    }
  }
}
