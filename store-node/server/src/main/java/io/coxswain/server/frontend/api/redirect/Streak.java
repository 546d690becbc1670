package io.coxswain.server.frontend.api.redirect;

import java.time.Duration;

/// Measures how long a condition has held, given that it is observed at least twice a second while it does. Not thread-safe.
final class Streak {
  private static final long GAP_NANOS_MAX = Duration.ofSeconds(2).toNanos();

  private boolean running;
  private long sinceNanos;
  private long lastNanos;

  Duration observe(long nowNanos) {
    if (!running || nowNanos - lastNanos > GAP_NANOS_MAX) {
      running = true;
      sinceNanos = nowNanos;
    }
    lastNanos = nowNanos;
    return Duration.ofNanos(nowNanos - sinceNanos);
  }

  void reset() {
    running = false;
  }
}
