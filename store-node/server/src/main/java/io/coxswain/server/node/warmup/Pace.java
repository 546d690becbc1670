package io.coxswain.server.node.warmup;

/// Throttles the warm-up, which calls it before each step.
@FunctionalInterface
interface Pace {
  /// Blocks while other work has priority.
  ///
  /// @throws Stopped if the scratch cluster must stop
  void await() throws InterruptedException;

  /// Unwinds the workload. It is not a failure.
  final class Stopped extends RuntimeException {}
}
