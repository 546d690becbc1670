package io.coxswain.operator.controller;

import io.coxswain.crd.v1alpha1.StoreClusterStatus;
import io.coxswain.operator.schema.UntypedStoreCluster;
import io.coxswain.operator.status.StatusChange;
import io.coxswain.operator.view.ClusterNames;
import io.coxswain.operator.view.ClusterView;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/// Writes the status, with rate limits. Changed measurements are written at most six times an hour,
/// and a changed heartbeat assessment at most four times an hour. [StatusChange] says which changes
/// are written immediately.
final class StatusWriter {
  private static final long NUMBERS_EVERY_MILLIS = 10 * 60_000;
  private static final long HOUR_MILLIS = 60 * 60_000;
  private static final int ASSESSMENT_WRITES_PER_HOUR_MAX = 4;

  private final ClusterWriter kubernetes;
  private final Map<ClusterNames, StatusRateLimiter> limiters = new ConcurrentHashMap<>();

  StatusWriter(ClusterWriter kubernetes) {
    this.kubernetes = kubernetes;
  }

  /// Writes the status if it has changed and the rate limit allows it.
  ///
  /// @return the updated StoreCluster; empty if nothing was written
  Optional<UntypedStoreCluster> write(ClusterView view, StoreClusterStatus status) {
    StatusRateLimiter limiter =
        limiters.computeIfAbsent(view.names(), _ -> new StatusRateLimiter());
    // Compare the status without the fields that an outdated CRD drops. Otherwise they would look
    // like a change in every reconcile.
    StoreClusterStatus stored = kubernetes.asStored(view.names(), status);
    boolean shouldWrite =
        limiter.tryAcquire(StatusChange.between(view.status(), stored), view.upMillis());
    return shouldWrite ? Optional.of(kubernetes.writeStatus(view, status)) : Optional.empty();
  }

  void forget(ClusterNames names) {
    limiters.remove(names);
  }

  /// The rate limiter for one cluster. It needs no lock, because reconciles of one cluster never
  /// overlap.
  static final class StatusRateLimiter {
    private long writtenMillis = -NUMBERS_EVERY_MILLIS;
    private final Deque<Long> assessmentWrites = new ArrayDeque<>();

    boolean tryAcquire(StatusChange change, long nowMillis) {
      boolean shouldWrite =
          switch (change) {
            case NONE -> false;
            case MEANINGFUL -> true;
            case NUMBERS -> isRefreshDue(nowMillis);
            case JUDGEMENT -> isRefreshDue(nowMillis) || tryAcquireAssessmentWrite(nowMillis);
          };
      if (shouldWrite) {
        writtenMillis = nowMillis;
      }
      return shouldWrite;
    }

    private boolean isRefreshDue(long nowMillis) {
      return nowMillis - writtenMillis >= NUMBERS_EVERY_MILLIS;
    }

    private boolean tryAcquireAssessmentWrite(long nowMillis) {
      assessmentWrites.removeIf(at -> nowMillis - at >= HOUR_MILLIS);
      if (assessmentWrites.size() >= ASSESSMENT_WRITES_PER_HOUR_MAX) {
        return false;
      }
      assessmentWrites.add(nowMillis);
      return true;
    }
  }
}
