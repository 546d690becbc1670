package io.coxswain.server.frontend.api.backend;

import io.coxswain.server.limits.memory.Holder;
import java.time.Duration;
import java.util.concurrent.Executor;

/// Finds the event loop of the current call, on which its response is built and written.
///
/// Proposals and ReadIndex rounds complete on lanes that all clients share. Encoding one client's
/// response there would delay all the others.
@FunctionalInterface
public interface CallerLoop {
  /// The executor of the calling thread: the client's event loop in production, the scheduler in the simulation.
  Executor current();

  /// Returns an executor on the current loop for the steps of long work, such as a large range.
  /// Other calls run between steps, and the steps of different clients ([Holder]) run round-robin.
  default Executor backgroundExecutor(Holder holder) {
    return current();
  }

  /// Returns an executor that runs each task on the current loop after `delay`. A loop without
  /// timers ignores the delay.
  default Executor delayedExecutor(Duration delay) {
    return current();
  }
}
