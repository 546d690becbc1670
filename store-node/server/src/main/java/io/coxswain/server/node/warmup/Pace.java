package io.coxswain.server.node.warmup;

/// Throttles the warm-up, which calls it before each step.
@FunctionalInterface
interface Pace {
  /// Blocks while other work has priority.
  ///
  /// @throws Stopped if the scratch cluster must stop
  void awaitNextStep() throws InterruptedException;

  /// Thrown to stop the workload early. It does not indicate a failure.
  final class Stopped extends RuntimeException {}
}
