package io.coxswain.server.api.backend;

import io.coxswain.server.memory.Holder;
import java.time.Duration;
import java.util.concurrent.Executor;

/// The event loop that the present call came in on; its answer is built and written there.
///
/// Proposals and read rounds complete on lanes that serve everybody; encoding one client's answer there would make all others wait.
@FunctionalInterface
public interface CallerLoop {
  /// The executor of the calling thread: the client's event loop in production, the scheduler in the simulation.
  Executor current();

  /// The same loop, for the steps of long work such as a large range. They yield to other calls, and holders take turns.
  default Executor background(Holder holder) {
    return current();
  }

  /// The same loop, which runs each task after a delay. A loop without timers does not wait.
  default Executor after(Duration delay) {
    return current();
  }
}
