package io.coxswain.server.frontend.api.redirect;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/// Recognizes the retry of a rejected call, for clients that retry only once. That retry must be
/// served, because a second rejection would fail the application's request. Thread-safe.
final class ExpectedRetries {
  private static final Duration JAVA_RETRY = Duration.ofMillis(250);
  private static final Duration PATRONI_RETRY = Duration.ofSeconds(2);
  private static final int CONNECTIONS_MAX = 4096;

  private final RejectedAttempts expected = new RejectedAttempts();

  /// For each connection, one rejected attempt whose retry has not arrived here. If that retry is
  /// overdue, it must have gone to another member, which shows that the client has other endpoints.
  private final Map<String, Sample> samples = new HashMap<>();

  private record Sample(Attempt attempt, long dueNanos) {
    boolean isOverdue(long nowNanos) {
      return nowNanos - dueNanos > 0;
    }
  }

  synchronized void onRejected(Attempt attempt, long nowNanos) {
    boolean java = attempt.client() == ClientKind.JAVA;
    expected.recordRejection(attempt, java ? JAVA_RETRY : PATRONI_RETRY, nowNanos);
    if (java && samples.size() < CONNECTIONS_MAX) {
      samples.putIfAbsent(attempt.source(), new Sample(attempt, nowNanos + JAVA_RETRY.toNanos()));
    }
  }

  /// Returns whether the attempt is an expected retry, and if so stops expecting it.
  ///
  /// If the client is known to have other endpoints, a read is never treated as a retry. Identical
  /// reads are common, and jetcd retries a failed read anyway.
  synchronized boolean tryConsumeExpectedRetry(Attempt attempt, long nowNanos) {
    Sample sample = samples.get(attempt.source());
    if (sample != null && sample.isOverdue(nowNanos)) {
      return attempt.kind() != CallKind.READ && expected.tryMatchRetry(attempt, nowNanos);
    }
    if (sample != null && sample.attempt().equals(attempt)) {
      samples.remove(attempt.source());
    }
    return expected.tryMatchRetry(attempt, nowNanos);
  }

  synchronized void clear() {
    expected.clear();
    samples.clear();
  }
}
