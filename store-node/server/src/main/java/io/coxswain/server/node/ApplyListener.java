package io.coxswain.server.node;

import io.coxswain.server.base.lane.Mailbox;
import io.coxswain.server.cluster.monitor.LeadershipNotifier;
import io.coxswain.server.cluster.state.Applier;
import io.coxswain.server.cluster.state.StateFlusher;
import io.coxswain.server.statemachine.apply.AppliedMetadata;
import io.coxswain.server.statemachine.membership.MemberList;

/// Reacts to applied entries: requests state flushes, informs the leadership notifier, updates peer
/// addresses and detects this member's removal. Runs on the apply lane.
final class ApplyListener implements Applier.Listener {
  /// The size of applied entries after which a flush is requested, even if `--snapshot-count` is
  /// not reached. Otherwise large values would fill the disk with WAL files, and a restart would
  /// take minutes.
  private static final long FLUSH_EVERY_BYTES = 64L << 20;

  private final long memberId;
  private final long flushEveryEntries;
  private final Mailbox<StateFlusher.Task> flusher;
  private final LeadershipNotifier notifier;
  private final PeerLinks peers;
  private final Runnable onRemoved;
  private long flushRequestedIndex;
  private long bytesSinceFlush;

  /// @param from the applied state at startup
  /// @param flushEveryEntries etcd's `--snapshot-count`
  /// @param onRemoved called when this member has been removed from the cluster
  ApplyListener(
      long memberId,
      AppliedMetadata from,
      long flushEveryEntries,
      Mailbox<StateFlusher.Task> flusher,
      LeadershipNotifier notifier,
      PeerLinks peers,
      Runnable onRemoved) {
    this.memberId = memberId;
    this.flushRequestedIndex = from.index();
    this.flushEveryEntries = flushEveryEntries;
    this.flusher = flusher;
    this.notifier = notifier;
    this.peers = peers;
    this.onRemoved = onRemoved;
  }

  @Override
  public void onApplied(AppliedMetadata applied, long bytes) {
    notifier.onApplied(applied);
    bytesSinceFlush += bytes;
    boolean due =
        applied.index() - flushRequestedIndex >= flushEveryEntries
            || bytesSinceFlush >= FLUSH_EVERY_BYTES;
    if (due && flusher.offer(new StateFlusher.Task.Flush(applied))) {
      flushRequestedIndex = applied.index();
      bytesSinceFlush = 0;
    }
  }

  @Override
  public void onMembersChanged(MemberList members) {
    peers.updateMembers(members);
    if (members.isRemoved(memberId)) {
      onRemoved.run();
    }
  }
}
