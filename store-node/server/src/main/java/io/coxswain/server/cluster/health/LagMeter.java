package io.coxswain.server.cluster.health;

import io.coxswain.diagnosis.health.Observation.Lag;
import java.util.ArrayDeque;

/// Measures for how long one log index has lagged behind another.
final class LagMeter {

  /// The limit on stored samples. At one sample per check, they span several times the longest lag
  /// that a health rule tolerates.
  private static final int MARKS_MAX = 64;

  private record Mark(long index, long dueMillis) {}

  private final ArrayDeque<Mark> missing = new ArrayDeque<>();
  private long lastReached;
  private long progressMillis;

  Lag update(long target, long reached, long nowMillis) {
    boolean stuck = reached == lastReached;
    if (!stuck || missing.isEmpty()) {
      lastReached = reached;
      progressMillis = nowMillis;
    }
    // The target index can decrease, for example when a new leader truncates the log.
    missing.removeIf(mark -> mark.index() <= reached || mark.index() > target);
    if (target <= reached) {
      return Lag.NONE;
    }
    if (missing.isEmpty() || missing.getLast().index() < target) {
      missing.add(new Mark(target, nowMillis));
    }
    if (missing.size() > MARKS_MAX) {
      missing.removeFirst();
    }
    long oldest = missing.getFirst().dueMillis();
    return new Lag(
        nowMillis - oldest,
        missing.getLast().dueMillis() - oldest,
        nowMillis - progressMillis,
        stuck);
  }
}
