package io.coxswain.raft;

import io.coxswain.raft.progress.Progress;

/// The leader's record of one other member: its replication [Progress] and when it last responded.
final class Peer {
  final long id;
  final Progress progress;

  /// When the peer was last heard from in this term. Initially, the time at which this record was
  /// created.
  private long heardNanos;

  private boolean everHeard;

  /// The newest heartbeat round that the peer has acknowledged, and the send time of that round.
  private long ackedRound;

  private long ackedSentNanos;

  /// The newest timing epoch that the peer has adopted.
  private long timingEpoch;

  /// The time of the last append response, or of the last probe that was sent because the peer's
  /// responses had stalled. A stalled peer is probed once per heartbeat interval.
  private long appendNanos;

  /// The highest log index whose commit a client request on this peer is waiting for. The leader
  /// tells the peer of that commit without delay.
  private long awaitedIndex;

  Peer(long id, Progress progress, long nowNanos) {
    this.id = id;
    this.progress = progress;
    this.heardNanos = nowNanos;
    this.ackedSentNanos = nowNanos;
    this.appendNanos = nowNanos;
  }

  void recordContact(long nowNanos) {
    heardNanos = nowNanos;
    everHeard = true;
  }

  boolean hasEverResponded() {
    return everHeard;
  }

  long nanosSinceContact(long nowNanos) {
    return nowNanos - heardNanos;
  }

  /// Whether the leader has received a message from the peer within `windowNanos`.
  boolean isRecentlyActive(long nowNanos, long windowNanos) {
    return nanosSinceContact(nowNanos) < windowNanos;
  }

  void recordHeartbeatAck(long round, long sentNanos) {
    if (round > ackedRound) {
      ackedRound = round;
      ackedSentNanos = sentNanos;
    }
  }

  long ackedRound() {
    return ackedRound;
  }

  long ackedHeartbeatSentNanos() {
    return ackedSentNanos;
  }

  void recordTimingEpoch(long epoch) {
    timingEpoch = Math.max(timingEpoch, epoch);
  }

  long timingEpoch() {
    return timingEpoch;
  }

  void markAwaitingCommit(long index) {
    awaitedIndex = Math.max(awaitedIndex, index);
  }

  boolean awaitsCommit() {
    return !progress.wasSentCommit(awaitedIndex);
  }

  void resetStallTimer(long nowNanos) {
    appendNanos = nowNanos;
  }

  long appendStallNanos(long nowNanos) {
    return nowNanos - appendNanos;
  }
}
