package io.coxswain.server.frontend.gateway;

import io.coxswain.server.limits.memory.FairQueue;
import io.coxswain.server.limits.memory.Holder;
import io.coxswain.server.limits.pacing.Pacing;
import io.coxswain.server.limits.pacing.Work;
import io.netty.util.concurrent.EventExecutor;
import java.util.SequencedSet;
import java.util.concurrent.TimeUnit;

/// The steps of long work on one event loop. The loop serves its sockets and other tasks between any two steps, and holders take turns.
/// A paced holder is skipped while it must wait.
final class BackgroundSteps {
  private final EventExecutor loop;
  private final Pacing pacing;

  /// Confined to the loop. A step stays in it while it runs.
  private final FairQueue<Step> steps = new FairQueue<>();

  private long submitted;
  private boolean scheduled;
  private boolean retryScheduled;

  private record Step(long number, Holder holder, Runnable task) {}

  BackgroundSteps(EventExecutor loop, Pacing pacing) {
    this.pacing = pacing;
    this.loop = loop;
  }

  /// May be called from any thread.
  void submit(Holder holder, Runnable task) {
    if (!loop.inEventLoop()) {
      loop.execute(() -> submit(holder, task));
      return;
    }
    steps.add(holder, new Step(submitted++, holder, task));
    scheduleNext();
  }

  /// Netty runs plain tasks until none is left, but picks up scheduled ones only after it has polled its sockets. The step itself runs as a
  /// plain task, because Netty logs the exceptions of those.
  private void scheduleNext() {
    if (!scheduled && !steps.isEmpty()) {
      scheduled = true;
      var _ = loop.schedule(() -> loop.execute(this::runNext), 0, TimeUnit.NANOSECONDS);
    }
  }

  private void runNext() {
    scheduled = false;
    for (SequencedSet<Step> line : steps.holderQueues()) {
      if (!pacing.mustWait(line.getFirst().holder(), Work.RANGE)) {
        run(line.getFirst());
        return;
      }
    }
    if (!retryScheduled) {
      retryScheduled = true;
      var _ = loop.schedule(this::retry, Pacing.RETRY_NANOS, TimeUnit.NANOSECONDS);
    }
  }

  private void retry() {
    retryScheduled = false;
    scheduleNext();
  }

  private void run(Step step) {
    try {
      pacing.run(step.holder(), Work.RANGE, step.task());
    } finally {
      steps.markServed(step.holder(), step);
      scheduleNext();
    }
  }
}
