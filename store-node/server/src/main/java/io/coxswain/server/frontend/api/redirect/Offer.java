package io.coxswain.server.frontend.api.redirect;

import java.time.Duration;

/// Tracks whether one connection accepts or declines the offer to use another member. Not
/// thread-safe.
///
/// A client accepts by not retrying a rejected call here, and declines by returning again and
/// again. A client with several endpoints also returns by chance, so one accepted offer outweighs
/// any number of returns.
final class Offer {
  /// A connection declines by returning at least this often, and for this long.
  private static final int RETURNS_MIN = 3;

  static final Duration DURATION = Duration.ofMillis(300);

  /// How long an accepted offer outweighs returns. The other endpoint may fail too.
  private static final long ACCEPTED_NANOS = Duration.ofSeconds(2).toNanos();

  /// The time until the next offer. It doubles with each declined one.
  private static final long PAUSE_NANOS_MIN = Duration.ofSeconds(2).toNanos();

  private static final long PAUSE_NANOS_MAX = Duration.ofSeconds(32).toNanos();

  private int returns;
  private long returningSinceNanos;
  private long acceptedUntilNanos;
  private long pauseNanos;
  private long declinedUntilNanos;

  Offer(long nowNanos) {
    acceptedUntilNanos = nowNanos;
    declinedUntilNanos = nowNanos;
  }

  /// Records that a rejected call has not returned.
  void onAccepted(long nowNanos) {
    acceptedUntilNanos += Math.max(0, nowNanos + ACCEPTED_NANOS - acceptedUntilNanos);
    declinedUntilNanos = nowNanos;
    pauseNanos = 0;
    returns = 0;
  }

  /// Records a call that equals a rejected one, but is probably new.
  void onDoubtfulReturn() {
    returns = 0;
  }

  /// Records the retry of a call. A connection that has declined before does so with its first one.
  void onReturn(long rejectedNanos, long nowNanos) {
    if (hasOtherEndpoint(nowNanos) || isDeclined(nowNanos)) {
      return;
    }
    if (returns++ == 0) {
      returningSinceNanos = rejectedNanos;
    }
    if (pauseNanos > 0
        || (returns >= RETURNS_MIN && nowNanos - returningSinceNanos >= DURATION.toNanos())) {
      pauseNanos = Math.clamp(2 * pauseNanos, PAUSE_NANOS_MIN, PAUSE_NANOS_MAX);
      declinedUntilNanos = nowNanos + pauseNanos;
    }
  }

  boolean hasOtherEndpoint(long nowNanos) {
    return acceptedUntilNanos - nowNanos > 0;
  }

  /// Whether the connection has declined, and the next offer is not due yet.
  boolean isDeclined(long nowNanos) {
    return declinedUntilNanos - nowNanos > 0;
  }
}
