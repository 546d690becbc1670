package io.coxswain.server.cluster.tuning;

import io.coxswain.diagnosis.ClusterTelemetry;
import java.time.Duration;

/// Decides whether this member is settling, that is, starting or catching up. Its delays in that
/// period say nothing about the network or the load.
///
/// Catching up begins after a start, a snapshot or a period without a leader, and ends when the
/// member applies entries as fast as they arrive. Falling behind at any other time, or for more
/// than five minutes, counts as overload.
final class CatchUpDetector {
  private static final long WARM_UP_NANOS =
      Duration.ofMillis(ClusterTelemetry.WARM_UP_MILLIS).toNanos();

  /// A member without a leader for this long counts as partitioned. An ordinary election is
  /// shorter.
  private static final long CUT_OFF_NANOS = Duration.ofSeconds(5).toNanos();

  /// A member has caught up after this long without lag. The leader may need several seconds to
  /// find where a follower's log ends.
  private static final long KEPT_PACE_NANOS = Duration.ofSeconds(10).toNanos();

  private static final long CATCH_UP_NANOS_MAX = Duration.ofMinutes(5).toNanos();

  private final long startNanos;
  private long lastLeaderSeenNanos;
  private long rejoinedNanos;
  private long keptPaceSinceNanos;
  private boolean rejoining = true;
  private boolean lagged;

  CatchUpDetector(long startNanos) {
    this.startNanos = startNanos;
    this.lastLeaderSeenNanos = startNanos;
    this.rejoinedNanos = startNanos;
    this.keptPaceSinceNanos = startNanos;
  }

  /// Records the member's state in one tuning round, and returns whether it is settling.
  ///
  /// @param behind whether entries that were committed in the previous round are still unapplied
  boolean update(long nowNanos, boolean hasLeader, boolean installingSnapshot, boolean behind) {
    if (hasLeader) {
      lastLeaderSeenNanos = nowNanos;
    }
    if (installingSnapshot || nowNanos - lastLeaderSeenNanos > CUT_OFF_NANOS) {
      rejoining = true;
      rejoinedNanos = nowNanos;
      keptPaceSinceNanos = nowNanos;
    }
    if (rejoining && (behind || installingSnapshot)) {
      lagged = true;
      keptPaceSinceNanos = nowNanos;
    }
    if (nowNanos - keptPaceSinceNanos > KEPT_PACE_NANOS
        || nowNanos - rejoinedNanos > CATCH_UP_NANOS_MAX) {
      rejoining = false;
      lagged = false;
    }
    return lagged || nowNanos - startNanos < WARM_UP_NANOS;
  }
}
