package io.coxswain.raft;

/// Numbers a leader's heartbeat rounds, and records the send times of recent ones.
///
/// Numbers are unique within a term, so a response proves that its sender followed this leader
/// after the round began. A reused number would let an old response confirm a new read.
final class HeartbeatRounds {
  /// The number of recent rounds whose send time is kept. It is large because a voter with seconds
  /// of latency is hundreds of rounds behind. A response to an older round shows only that its
  /// sender is alive.
  private static final int TRACKED_ROUNDS = 1024;

  private final long[] sentNanos = new long[TRACKED_ROUNDS];
  private long latest;

  long begin(long nowNanos) {
    latest++;
    sentNanos[(int) (latest % TRACKED_ROUNDS)] = nowNanos;
    return latest;
  }

  long latest() {
    return latest;
  }

  /// Whether `round` has begun and its send time is still recorded.
  boolean isTracked(long round) {
    return round > 0 && round <= latest && latest - round < TRACKED_ROUNDS;
  }

  long sentNanos(long round) {
    return sentNanos[(int) (round % TRACKED_ROUNDS)];
  }
}
