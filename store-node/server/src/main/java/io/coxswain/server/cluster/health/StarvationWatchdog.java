package io.coxswain.server.cluster.health;

import io.coxswain.diagnosis.health.Connectivity;
import io.coxswain.server.base.world.Clock;
import java.time.Duration;
import java.util.function.Supplier;

/// Disconnects the clients of a starved member without waiting for the health check.
///
/// It runs on the thread that measures pauses. That thread has little other work, whereas a health
/// check takes so many time slices that a starved member can need ten seconds for one.
final class StarvationWatchdog implements Runnable {
  private final StarvationMeter starvation;
  private final ClientEviction eviction;
  private final Supplier<Connectivity> cluster;
  private final Supplier<Duration> progressTimeout;
  private final Clock clock;
  private long dueNanos;

  /// @param cluster the links of the last health check, with the newest reports
  StarvationWatchdog(
      StarvationMeter starvation,
      ClientEviction eviction,
      Supplier<Connectivity> cluster,
      Supplier<Duration> progressTimeout,
      Clock clock) {
    this.starvation = starvation;
    this.eviction = eviction;
    this.cluster = cluster;
    this.progressTimeout = progressTimeout;
    this.clock = clock;
    this.dueNanos = clock.nanoTime();
  }

  @Override
  public void run() {
    long now = clock.nanoTime();
    if (now - dueNanos < 0) {
      return;
    }
    Duration deadline = progressTimeout.get();
    dueNanos = now + HealthMonitor.intervalNanos(deadline);
    starvation.sample(deadline);
    if (starvation.areLoopsStuck() && expectsStarvedVerdict()) {
      // The last check may have run before the clients connected to the other members.
      eviction.recordReports(cluster.get());
      eviction.update(true, true);
    }
  }

  /// Whether the next health check will call the member starved. If not, that check would let the
  /// clients return, only to be reset again. Thread-safe.
  boolean expectsStarvedVerdict() {
    return starvation.isStarved()
        && cluster.get().isPausedFarMoreThanQuorum(starvation.pausedPercent(progressTimeout.get()));
  }
}
