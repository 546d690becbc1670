package io.coxswain.server.base.world;

/// Counts the work of a long operation, and says when to log its progress. A short operation reaches no milestone. Not thread-safe.
public final class Milestones {
  private final long step;
  private long done;

  private Milestones(long step) {
    this.step = step;
  }

  public static Milestones ofBytes() {
    return new Milestones(256L << 20);
  }

  public static Milestones ofRecords() {
    return new Milestones(1_000_000);
  }

  /// Adds `amount` to the work done. Returns true if the total has passed another milestone, so
  /// that progress should be logged.
  public boolean advance(long amount) {
    done += amount;
    return done / step > (done - amount) / step;
  }

  public long workDone() {
    return done;
  }
}
