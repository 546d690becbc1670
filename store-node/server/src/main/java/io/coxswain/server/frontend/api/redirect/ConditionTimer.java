package io.coxswain.server.frontend.api.redirect;

import java.time.Duration;

/// Measures how long a condition has been continuously true. Call [#recordAndGetDuration] at least twice a
/// second while it is true; a gap of over 2 s restarts the measurement. Not thread-safe.
final class ConditionTimer {
  private static final long GAP_NANOS_MAX = Duration.ofSeconds(2).toNanos();

  private boolean running;
  private long sinceNanos;
  private long lastNanos;

  Duration recordAndGetDuration(long nowNanos) {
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
