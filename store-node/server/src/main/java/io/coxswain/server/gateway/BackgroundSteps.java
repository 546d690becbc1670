package io.coxswain.server.gateway;

import io.coxswain.server.memory.FairQueue;
import io.coxswain.server.memory.Holder;
import io.netty.util.concurrent.EventExecutor;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/// The steps of long work on one event loop. The loop serves its sockets and other tasks between any two steps, and holders take turns.
final class BackgroundSteps {
  private final EventExecutor loop;

  /// Confined to the loop. A step stays in it while it runs.
  private final FairQueue<Step> steps = new FairQueue<>();

  private long submitted;

  private record Step(long number, Holder holder, Runnable task) {}

  BackgroundSteps(EventExecutor loop) {
    this.loop = loop;
  }

  /// May be called from any thread.
  void submit(Holder holder, Runnable task) {
    if (!loop.inEventLoop()) {
      loop.execute(() -> submit(holder, task));
      return;
    }
    if (steps.isEmpty()) {
      scheduleNext();
    }
    steps.add(holder, new Step(submitted++, holder, task));
  }

  /// Netty runs plain tasks until none is left, but picks up scheduled ones only after it has polled its sockets. The step itself runs as a
  /// plain task, because Netty logs the exceptions of those.
  private void scheduleNext() {
    var _ = loop.schedule(() -> loop.execute(this::runNext), 0, TimeUnit.NANOSECONDS);
  }

  private void runNext() {
    Step next = Objects.requireNonNull(steps.peek());
    try {
      next.task().run();
    } finally {
      steps.served(next.holder(), next);
      if (!steps.isEmpty()) {
        scheduleNext();
      }
    }
  }
}
