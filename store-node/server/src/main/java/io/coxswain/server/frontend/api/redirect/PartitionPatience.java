package io.coxswain.server.frontend.api.redirect;

import io.coxswain.api.telemetry.Health.Sickness;
import io.coxswain.server.statemachine.contract.MemberFacts;
import java.time.Duration;

/// Holds a call that is retried only once, while its member has just become isolated. Thread-safe.
///
/// The member cannot tell whether all the others are isolated too. If so, two prompt rejections would
/// fail a call that outlasts a short partition on etcd.
final class PartitionPatience {
  /// etcd's request timeout with default settings. The two attempts of a call share it.
  private static final long PARTITION_NANOS = Duration.ofSeconds(7).toNanos();

  private final MemberFacts facts;
  private volatile long endNanos;

  PartitionPatience(MemberFacts facts, long nowNanos) {
    this.facts = facts;
    this.endNanos = nowNanos;
  }

  /// Call it several times a second.
  void tick(long nowNanos) {
    if (!isIsolated()) {
      endNanos = nowNanos + PARTITION_NANOS;
    }
  }

  /// Whether it is too early to reject the call. Most of its deadline is left for the retry.
  boolean holds(Attempt.Call call, long nowNanos) {
    long patienceNanos =
        Math.min(
            PARTITION_NANOS / 2, call.hasDeadline() ? call.timeoutNanos() / 3 : Long.MAX_VALUE);
    return call.isLostIfRejectedTwice()
        && isIsolated()
        && endNanos - nowNanos > 0
        && nowNanos - call.arrivalNanos() < patienceNanos;
  }

  private boolean isIsolated() {
    return facts.health().getSickness() == Sickness.ISOLATED;
  }
}
