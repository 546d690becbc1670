package io.coxswain.raft;

import io.coxswain.raft.progress.Progress;

/// A leader's record of one other member: its log ([Progress]) and its signs of life.
final class Peer {
  final long id;
  final Progress progress;

  /// When the peer was last heard from in this term. Initially, the time at which this record was
  /// created.
  private long heardNanos;

  private boolean everHeard;

  /// Newest heartbeat round it has answered, and when that round was sent.
  private long answeredRound;

  private long answeredSentNanos;

  /// The newest timing epoch that the peer has adopted.
  private long timingEpoch;

  /// The time of the last append response or stall probe. A stalled peer is probed once per
  /// heartbeat interval.
  private long appendNanos;

  /// A request at the peer is waiting to learn that this index is committed.
  private long awaitedIndex;

  Peer(long id, Progress progress, long nowNanos) {
    this.id = id;
    this.progress = progress;
    this.heardNanos = nowNanos;
    this.answeredSentNanos = nowNanos;
    this.appendNanos = nowNanos;
  }

  void heard(long nowNanos) {
    heardNanos = nowNanos;
    everHeard = true;
  }

  boolean everHeard() {
    return everHeard;
  }

  long silenceNanos(long nowNanos) {
    return nowNanos - heardNanos;
  }

  /// Whether anything was heard from it within `windowNanos`.
  boolean isHeard(long nowNanos, long windowNanos) {
    return silenceNanos(nowNanos) < windowNanos;
  }

  void answered(long round, long sentNanos) {
    if (round > answeredRound) {
      answeredRound = round;
      answeredSentNanos = sentNanos;
    }
  }

  long answeredRound() {
    return answeredRound;
  }

  long answeredSentNanos() {
    return answeredSentNanos;
  }

  void holdsEpoch(long epoch) {
    timingEpoch = Math.max(timingEpoch, epoch);
  }

  long timingEpoch() {
    return timingEpoch;
  }

  void awaitCommit(long index) {
    awaitedIndex = Math.max(awaitedIndex, index);
  }

  boolean awaitsCommit() {
    return !progress.wasSentCommit(awaitedIndex);
  }

  void appendMoved(long nowNanos) {
    appendNanos = nowNanos;
  }

  long appendStallNanos(long nowNanos) {
    return nowNanos - appendNanos;
  }
}
