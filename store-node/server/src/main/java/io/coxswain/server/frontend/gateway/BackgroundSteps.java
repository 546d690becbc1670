package io.coxswain.server.frontend.gateway;

import io.coxswain.server.limits.memory.FairQueue;
import io.coxswain.server.limits.memory.Holder;
import io.coxswain.server.limits.pacing.Pacing;
import io.coxswain.server.limits.pacing.Work;
import io.netty.util.concurrent.EventExecutor;
import java.util.SequencedSet;
import java.util.concurrent.TimeUnit;

/// Runs long work on one event loop in short steps. The loop serves its sockets and other tasks
/// between any two steps. Clients ([Holder]) are served round-robin, and one that [Pacing]
/// throttles is skipped.
final class BackgroundSteps {
  private final EventExecutor loop;
  private final Pacing pacing;

  /// The queued steps, including the one that is running. Confined to the event loop.
  private final FairQueue<Step> steps = new FairQueue<>();

  private long submitted;
  private boolean scheduled;
  private boolean retryScheduled;

  private record Step(long number, Holder holder, Runnable task) {}

  BackgroundSteps(EventExecutor loop, Pacing pacing) {
    this.pacing = pacing;
    this.loop = loop;
  }

  /// Queues a step. May be called from any thread.
  void submit(Holder holder, Runnable task) {
    if (!loop.inEventLoop()) {
      loop.execute(() -> submit(holder, task));
      return;
    }
    steps.add(holder, new Step(submitted++, holder, task));
    scheduleNext();
  }

  /// Schedules the next step as a timer with zero delay, so that socket I/O runs first. Netty runs
  /// all plain tasks without polling its sockets in between, but polls them before it runs timers.
  /// The timer then submits the step as a plain task, because Netty logs only the exceptions of
  /// plain tasks.
  private void scheduleNext() {
    if (!scheduled && !steps.isEmpty()) {
      scheduled = true;
      var _ = loop.schedule(() -> loop.execute(this::runNext), 0, TimeUnit.NANOSECONDS);
    }
  }

  private void runNext() {
    scheduled = false;
    for (SequencedSet<Step> queue : steps.holderQueues()) {
      if (!pacing.mustWait(queue.getFirst().holder(), Work.RANGE)) {
        run(queue.getFirst());
        return;
      }
    }
    if (!retryScheduled) {
      retryScheduled = true;
      var _ = loop.schedule(this::retryThrottledSteps, Pacing.RETRY_NANOS, TimeUnit.NANOSECONDS);
    }
  }

  private void retryThrottledSteps() {
    retryScheduled = false;
    scheduleNext();
  }

  private void run(Step step) {
    try {
      pacing.runAndCharge(step.holder(), Work.RANGE, step.task());
    } finally {
      steps.markServed(step.holder(), step);
      scheduleNext();
    }
  }
}
