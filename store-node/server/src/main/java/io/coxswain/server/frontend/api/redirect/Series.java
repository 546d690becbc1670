package io.coxswain.server.frontend.api.redirect;

import java.time.Duration;

/// The attempts of one request on this member, up to the current one.
///
/// An application that repeats a request without a deadline looks like a client that retries it.
/// Only the pace tells them apart, so a series also records since when it has had a retry's pace.
///
/// @param firstTimeoutNanos the time until the deadline when the series began, or 0
/// @param returns the number of attempts after the first
/// @param isRetry whether the current attempt has arrived at a retry's pace
/// @param steadyNanos since when every attempt has done so
/// @param earlyReturns the number of attempts in a row that arrived without the client's backoff
/// @param longestHoldNanos the longest time for which this member has held one of those attempts
record Series(
    long firstNanos,
    long firstTimeoutNanos,
    int returns,
    boolean isRetry,
    long steadyNanos,
    int earlyReturns,
    long longestHoldNanos) {

  /// The Go client waits about 25 ms after it has tried a quorum of its endpoints.
  private static final long BACKOFF_NANOS_MIN = Duration.ofMillis(20).toNanos();

  private static final int EARLY_RETURNS_MAX = 2;

  /// The time allowed for the client's backoff and the round trip.
  private static final long RETRY_NANOS = Duration.ofMillis(100).toNanos();

  /// The number of other sick members that a Go client may try before it returns. Each holds the
  /// attempt about as long as this member.
  private static final int OTHER_MEMBERS = 4;

  static Series startingWith(Attempt.Call call, long nowNanos) {
    long remaining = call.hasDeadline() ? Math.max(1, call.deadlineNanos() - nowNanos) : 0;
    return new Series(nowNanos, remaining, 0, false, nowNanos, 0, 0);
  }

  /// Continues the series with an attempt that has arrived `gapNanos` after the rejection, and
  /// compares that with the pace of the Go client.
  ///
  /// @param heldNanos how long this member has held the rejected attempt
  /// @param mayBeEarly whether a short gap is no sign of a new request
  /// @param mayBeLate whether a long gap is no sign of a new request
  Series continuedAfter(
      long heldNanos, long gapNanos, boolean mayBeEarly, boolean mayBeLate, long nowNanos) {
    // A first attempt may have waited for this member to become sick, which says nothing of the
    // pace.
    long hold = Math.max(longestHoldNanos, isRetry ? heldNanos : RedirectPolicy.DELAY.toNanos());
    int early = !mayBeEarly && gapNanos < BACKOFF_NANOS_MIN ? earlyReturns + 1 : 0;
    boolean retry = early <= EARLY_RETURNS_MAX && (mayBeLate || gapNanos <= gapNanosMax(hold));
    return continued(retry, early, hold, nowNanos);
  }

  /// Continues the series with an attempt whose pace the caller has checked.
  Series continued(boolean retry, long nowNanos) {
    return continued(retry, 0, 0, nowNanos);
  }

  private Series continued(boolean retry, int early, long holdNanos, long nowNanos) {
    return retry
        ? new Series(
            firstNanos, firstTimeoutNanos, returns + 1, true, steadyNanos, early, holdNanos)
        : new Series(firstNanos, firstTimeoutNanos, returns + 1, false, nowNanos, early, 0);
  }

  /// The longest time between a rejection and its retry.
  static long gapNanosMax(long holdNanos) {
    return RETRY_NANOS + OTHER_MEMBERS * holdNanos;
  }

  Duration age(long nowNanos) {
    return Duration.ofNanos(nowNanos - firstNanos);
  }

  Duration steadyAge(long nowNanos) {
    return Duration.ofNanos(nowNanos - steadyNanos);
  }
}
