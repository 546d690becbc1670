package io.coxswain.server.cluster.state;

import io.coxswain.api.retry.Backoff;
import io.coxswain.server.base.world.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// Applies exponential backoff to a member's snapshots after a failure. Consensus retries on every
/// heartbeat, and each attempt costs a checkpoint and up to gigabytes of traffic. Thread-safe.
final class SnapshotBackoff {
  /// The initial backoff. It is short because most failures are transient: a restart or a broken
  /// connection.
  static final Duration MIN = Duration.ofMillis(200);

  /// The maximum backoff. It limits the wait after an administrator fixes a persistent cause, such
  /// as a disk that is too small.
  static final Duration MAX = Duration.ofSeconds(30);

  private static final Backoff BACKOFF = new Backoff(MIN, MAX);

  private final Clock clock;
  private final Map<Long, Pause> pauses = new ConcurrentHashMap<>();

  private record Pause(long sinceNanos, int failures) {}

  SnapshotBackoff(Clock clock) {
    this.clock = clock;
  }

  /// Whether another snapshot may be made for `member`.
  boolean allowsAttempt(long member) {
    Pause pause = pauses.get(member);
    return pause == null
        || clock.nanoTime() - pause.sinceNanos >= BACKOFF.after(pause.failures).toNanos();
  }

  void recordFailure(long member) {
    long now = clock.nanoTime();
    pauses.merge(member, new Pause(now, 1), (before, _) -> new Pause(now, before.failures + 1));
  }

  void recordSuccess(long member) {
    pauses.remove(member);
  }
}
