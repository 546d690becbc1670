package io.coxswain.server.frontend.api.redirect;

import io.coxswain.api.telemetry.Health;
import java.time.Duration;

/// Estimates the compaction that a watch would meet if it resumed on another member now. Thread-safe.
///
/// A sick member learns of compactions late or not at all. Most are periodic, so it assumes that they
/// go on at the interval and the step of the last two, until it has seen that one failed to happen.
final class CompactionForecast {
  /// How late a member may read a report, and how long its decision to end a stream may take to
  /// reach the client.
  private static final long DELAY_NANOS = Duration.ofSeconds(1).toNanos();

  private static final long STARVED_DELAY_NANOS = Duration.ofSeconds(10).toNanos();

  private long revision;
  private long compactedNanos;
  private long step;
  private long intervalNanos;
  private long contactNanos;

  /// Call it several times a second.
  synchronized void update(Health health, long nowNanos) {
    if (health.getLeaderWorks()) {
      contactNanos = nowNanos;
    }
    long known = health.getCompactedRevision();
    if (known > revision) {
      step = known - revision;
      intervalNanos = revision == 0 ? 0 : nowNanos - compactedNanos;
      revision = known;
      compactedNanos = nowNanos;
    }
  }

  synchronized long compactedRevision(Health health, boolean starved, long nowNanos) {
    update(health, nowNanos);
    long delayNanos = starved ? STARVED_DELAY_NANOS : DELAY_NANOS;
    if (intervalNanos <= 0 || contactNanos - compactedNanos > intervalNanos + delayNanos) {
      return revision;
    }
    return revision + step * Math.max(0, (nowNanos + delayNanos - compactedNanos) / intervalNanos);
  }
}
