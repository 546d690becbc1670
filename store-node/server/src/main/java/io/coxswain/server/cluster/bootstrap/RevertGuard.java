package io.coxswain.server.cluster.bootstrap;

import io.coxswain.api.peer.AppliedProgress;
import io.coxswain.raft.ConfChange;
import io.coxswain.raft.Payload;
import io.coxswain.server.base.fault.StoreFault;
import io.coxswain.server.storage.wal.RecoveredLog;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Detects that this member's data directory was reverted to an older copy. Thread-safe.
///
/// Every member reports its applied index to its peers. In each handshake, a peer sends back the
/// highest index that this member has reported to it. An applied entry is committed and on the
/// member's own disk, so neither a crash nor a later leader can remove it. If the member lacks that
/// entry, its data was therefore reverted.
public final class RevertGuard {
  private final long bootId;
  private final RevertMarker marker;
  private final Consumer<StoreFault> onReverted;

  /// Reports of peers that arrived before the WAL was read.
  private final Map<Long, AppliedProgress> earlyReports = new HashMap<>();

  private volatile @Nullable Opened opened;

  /// The state of the WAL at startup.
  ///
  /// @param removed the members that the WAL's entries remove. Their reports are ignored, because
  ///     `--force-new-cluster` may have dropped the entries that those reports refer to.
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

  /// @param onReverted terminates the process
  public RevertGuard(long bootId, RevertMarker marker, Consumer<StoreFault> onReverted) {
    this.bootId = bootId;
    this.marker = marker;
    this.onReverted = onReverted;
  }

  /// Starts checking, including the reports received so far. Call it before the member takes part
  /// in Raft.
  public synchronized void startChecking(Start start, LongSupplier appliedIndex) {
    opened = new Opened(start, appliedIndex);
    earlyReports.forEach(this::checkPeerReport);
  }

  /// The index that this member reports to its peers.
  public long appliedIndex() {
    Opened state = opened;
    return state == null ? 0 : state.appliedIndex.getAsLong();
  }

  /// Checks that this member still has the entries that a peer has seen it apply.
  public synchronized void checkPeerReport(long peer, AppliedProgress seenByPeer) {
    Opened state = opened;
    if (state == null) {
      earlyReports.put(peer, seenByPeer);
      return;
    }
    // Also check reports about the current process: its applied index can go back if its VM is
    // restored from a memory snapshot.
    long localIndex = seenByPeer.getBootId() == bootId ? appliedIndex() : state.start.lastIndex;
    if (seenByPeer.getIndex() > localIndex && !state.start.removed.contains(peer)) {
      onReverted.accept(marker.record(peer, seenByPeer.getIndex()));
    }
  }
}
