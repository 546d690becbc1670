package io.coxswain.e2e;

import io.coxswain.harness.Poller;
import io.coxswain.harness.Poller.Seen;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// The harness's [Poller] for use in lambdas, at a rate that suits the Kubernetes API server.
final class Await {
  private static final Duration PAUSE = Duration.ofMillis(100);

  private Await() {}

  /// Returns the first observation for which `enough` holds. A timeout quotes the last one.
  static <T> T until(String what, Duration timeout, Supplier<T> observe, Predicate<T> enough) {
    try {
      return new Poller(List.of(), timeout, PAUSE)
          .await(
              what,
              () -> {
                T seen = observe.get();
                return enough.test(seen)
                    ? new Seen.Found<>(seen)
                    : new Seen.NotYet<>("last seen: " + seen);
              });
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new AssertionError("Interrupted while waiting for " + what, interrupted);
    }
  }
}
