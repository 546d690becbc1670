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

  Lag update(long targetIndex, long reachedIndex, long nowMillis) {
    // Progress from before the lag was known proves nothing. After a cut, for example, a heartbeat
    // advances the commit index although no entry can arrive yet.
    boolean stuck = reachedIndex == lastReached || missing.isEmpty();
    if (!stuck || missing.isEmpty()) {
      lastReached = reachedIndex;
      progressMillis = nowMillis;
    }
    // Drop the samples that have been reached. Also drop those above the target index, which can
    // decrease, for example when a new leader truncates the log.
    missing.removeIf(mark -> mark.index() <= reachedIndex || mark.index() > targetIndex);
    if (targetIndex <= reachedIndex) {
      return Lag.NONE;
    }
    if (missing.isEmpty() || missing.getLast().index() < targetIndex) {
      missing.add(new Mark(targetIndex, nowMillis));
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
