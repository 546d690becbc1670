package io.coxswain.server.warmup;

/// Lets the warm-up take its next step.
@FunctionalInterface
interface Pace {
  /// Blocks while other work has priority.
  ///
  /// @throws Stopped if the scratch cluster must stop
  void await() throws InterruptedException;

  /// Unwinds the workload. It is not a failure.
  final class Stopped extends RuntimeException {}
}
