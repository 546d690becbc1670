package io.coxswain.tempo;

import java.util.stream.LongStream;

/// The fixed steps to which timeouts are rounded. Without rounding, every measurement would change
/// the timeouts slightly, and every change costs a Raft entry. Adjacent steps are 20 to 33 % apart.
public final class Ladder {
  /// The steps of the election timeout, in ascending order.
  private static final long[] ELECTION_MILLIS = {
    160, 200, 250, 300, 400, 500, 650, 800, 1000, 1300, 1600, 2000, 2500, 3200, 4000, 5000, 6500,
    8000, 10_000, 13_000, 16_000, 20_000, 25_000, 32_000, 40_000, 50_000
  };

  /// The steps of the heartbeat interval, in ascending order. They end at 5 s because an election
  /// timeout spans five heartbeats, so a leader failure would already go unnoticed for 25 s.
  private static final long[] HEARTBEAT_MILLIS = {
    20, 25, 32, 40, 50, 65, 80, 100, 130, 160, 200, 250, 320, 400, 500, 650, 800, 1000, 1300, 1600,
    2000, 2500, 3200, 4000, 5000
  };

  private Ladder() {}

  /// Rounds `millis` up to a step of the election timeout, or down to the highest step.
  public static long roundUpElectionTimeout(double millis) {
    return roundUp(ELECTION_MILLIS, millis);
  }

  /// Rounds `millis` up to a step of the heartbeat interval, or down to the highest step.
  static long roundUpHeartbeat(double millis) {
    return roundUp(HEARTBEAT_MILLIS, millis);
  }

  /// The steps of the election timeout that are at least `millis`, in ascending order.
  static long[] electionTimeoutsFrom(long millis) {
    return LongStream.of(ELECTION_MILLIS).filter(rung -> rung >= millis).toArray();
  }

  private static long roundUp(long[] rungs, double millis) {
    for (long rung : rungs) {
      if (rung >= millis) {
        return rung;
      }
    }
    return rungs[rungs.length - 1];
  }
}
