package io.coxswain.server.cluster.timing;

import java.time.Duration;
import java.util.ArrayDeque;

/// Keeps the most recent pauses of this process. One stall can consist of many pauses, because a
/// CPU-throttled process runs briefly in each scheduler period. Thread-safe.
final class RecentPauses {

  /// Shorter delays are normal on a busy host and are not recorded.
  private static final long PAUSE_NANOS_MIN = Duration.ofMillis(20).toNanos();

  private static final int PAUSES_MAX = 64;

  private final ArrayDeque<Pause> pauses = new ArrayDeque<>();

  private record Pause(long beginNanos, long endNanos) {}

  void record(long endNanos, long nanos) {
    if (nanos >= PAUSE_NANOS_MIN) {
      add(new Pause(endNanos - nanos, endNanos));
    }
  }

  private synchronized void add(Pause pause) {
    pauses.addFirst(pause);
    if (pauses.size() > PAUSES_MAX) {
      pauses.removeLast();
    }
  }

  /// The total time that the process was paused since `sinceNanos`.
  synchronized long totalNanos(long sinceNanos) {
    long total = 0;
    for (Pause pause : pauses) {
      total += Math.clamp(pause.endNanos - sinceNanos, 0, pause.endNanos - pause.beginNanos);
    }
    return total;
  }
}
