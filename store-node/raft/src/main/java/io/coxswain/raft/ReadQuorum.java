package io.coxswain.raft;

import java.util.List;

/// Picks the followers to which the leader sends the heartbeats of a ReadIndex round.
///
/// While rounds follow each other closely, only the voters that confirmed the previous round get a
/// heartbeat. If one of them responds late, the leader sends the heartbeat to all followers.
/// Periodic heartbeats are always broadcast, so the fastest voters are picked again in every
/// interval.
final class ReadQuorum {
  /// How long the leader waits for the picked voters before it broadcasts. This is the most latency
  /// that a slow follower can add to a read.
  static final long WAIT_NANOS = 1_800_000;

  private List<Peer> fastest = List.of();
  private long confirmedNanos;
  private long askedRound;
  private long deadlineNanos = Deadline.NEVER;

  /// Records that `voters` have acknowledged the heartbeat `round`, which completed pending reads.
  void onConfirmed(long round, List<Peer> voters, long sentNanos, long nowNanos) {
    fastest = nowNanos - sentNanos < WAIT_NANOS ? voters : List.of();
    confirmedNanos = nowNanos;
    if (round >= askedRound) {
      deadlineNanos = Deadline.NEVER;
    }
  }

  boolean hasFastVoters(long nowNanos) {
    return !fastest.isEmpty() && nowNanos - confirmedNanos < WAIT_NANOS;
  }

  /// Returns the followers to ask in `round`, and starts to wait for them.
  List<Peer> beginRound(long round, long nowNanos) {
    askedRound = round;
    deadlineNanos = Deadline.earlier(deadlineNanos, nowNanos + WAIT_NANOS);
    return fastest;
  }

  /// The time at which to fall back to a broadcast.
  long deadlineNanos() {
    return deadlineNanos;
  }

  void onBroadcast() {
    clear();
    deadlineNanos = Deadline.NEVER;
  }

  void clear() {
    fastest = List.of();
  }
}
