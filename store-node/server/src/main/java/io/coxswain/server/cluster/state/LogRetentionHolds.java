package io.coxswain.server.cluster.state;

import io.coxswain.raft.Message;
import io.coxswain.server.base.world.Clock;
import io.coxswain.server.cluster.timing.Deadlines;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;

/// Keeps the Raft log entries that a follower needs after the snapshot that it is receiving.
/// Otherwise, a follower whose transfer outlasts `--snapshot-count` writes would need another
/// snapshot at once, and would never catch up while the writes continue. Thread-safe.
///
/// The entries are released when the follower rejects the snapshot, when it has been sent all
/// committed entries, or when neither an append nor another transfer follows within a timeout.
public final class LogRetentionHolds {
  private final Clock clock;
  private final Deadlines deadlines;
  private final Map<Long, Hold> holds = new ConcurrentHashMap<>();

  /// Retains the log entries after `index` for one follower.
  ///
  /// @param usedNanos when the snapshot transfer ended or, if later, when the last append was sent;
  ///     empty during the transfer
  private record Hold(long index, OptionalLong usedNanos) {}

  public LogRetentionHolds(Clock clock, Deadlines deadlines) {
    this.clock = clock;
    this.deadlines = deadlines;
  }

  void onTransferStarted(long member, long index) {
    holds.put(member, new Hold(index, OptionalLong.empty()));
  }

  /// The time at which a hold expires if its transfer ends now and nothing else is sent.
  long expiryNanos() {
    return clock.nanoTime() + deadlines.snapshotIdleTimeout().toNanos();
  }

  /// @param stillNeeded whether the follower has accepted the snapshot, or may resume the transfer
  void onTransferEnded(long member, boolean stillNeeded) {
    OptionalLong now = OptionalLong.of(clock.nanoTime());
    holds.computeIfPresent(member, (_, hold) -> stillNeeded ? new Hold(hold.index, now) : null);
  }

  /// Extends or ends the retention of log entries for the message's recipient. Called for every
  /// message sent to another member.
  public void onSent(Message message) {
    if (holds.isEmpty() || !(message instanceof Message.Append append)) {
      return;
    }
    Hold hold = holds.get(append.to());
    if (hold == null || hold.usedNanos.isEmpty()) {
      return;
    }
    if (append.prevIndex() >= append.commit()) {
      holds.remove(append.to(), hold);
    } else {
      holds.replace(append.to(), hold, new Hold(hold.index, OptionalLong.of(clock.nanoTime())));
    }
  }

  /// The index after which log entries must be kept, or `Long.MAX_VALUE` if there is no hold.
  public long retainAfterIndex() {
    long now = clock.nanoTime();
    long timeoutNanos = deadlines.snapshotIdleTimeout().toNanos();
    holds.values().removeIf(hold -> now - hold.usedNanos.orElse(now) > timeoutNanos);
    return holds.values().stream().mapToLong(Hold::index).min().orElse(Long.MAX_VALUE);
  }
}
