package io.coxswain.server.base.world;

/// Counts the work of a long operation, and says when to log its progress. A short operation reaches no milestone. Not thread-safe.
public final class ProgressMilestones {
  private final long step;
  private long done;

  private ProgressMilestones(long step) {
    this.step = step;
  }

  public static ProgressMilestones ofBytes() {
    return new ProgressMilestones(256L << 20);
  }

  public static ProgressMilestones ofRecords() {
    return new ProgressMilestones(1_000_000);
  }

  /// Adds `amount` to the work done. Returns true if the total has passed another milestone, so
  /// that progress should be logged.
  public boolean addWork(long amount) {
    done += amount;
    return done / step > (done - amount) / step;
  }

  public long workDone() {
    return done;
  }
}
