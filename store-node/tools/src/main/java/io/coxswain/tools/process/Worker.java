package io.coxswain.tools.process;

import io.coxswain.api.backup.Problem;
import io.coxswain.api.retry.Backoff;
import io.coxswain.client.Failures;
import io.coxswain.tools.storage.StorageFailure;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs a task's step in a loop, with exponential backoff while it fails.
public final class Worker {
  private static final Logger LOG = LoggerFactory.getLogger(Worker.class);
  private static final Duration PAUSE_MIN = Duration.ofMillis(500);

  private final Task task;
  private final Backoff backoff;

  private int consecutiveFailures;
  private volatile @Nullable Problem problem;
  private final AtomicLong failures = new AtomicLong();

  public interface Task {
    /// Runs one step, and returns the delay until the next.
    Duration step() throws IOException;
  }

  public Worker(Task task, Duration pauseMax) {
    this.backoff = new Backoff(PAUSE_MIN, pauseMax);
    this.task = task;
  }

  /// Runs one step, and returns the delay until the next. An exception is recorded, not thrown.
  public synchronized Duration step() {

    try {
      Duration next = task.step();
      problem()
          .ifPresent(resolved ->
              LOG.atInfo()
                  .addKeyValue("reason", resolved.getMessage())
                  .log("recovered from a failure"));
      problem = null;
      consecutiveFailures = 0;
      return next;
    } catch (IOException | RuntimeException failed) {
      Problem current = toProblem(failed);
      if (!current.equals(problem)) {
        LOG.atWarn()
            .addKeyValue("reason", current.getMessage())
            .log("a step failed and will be retried");
      }
      // Do not report the first failed request to a member, which is normal during a restart.
      problem =
          consecutiveFailures == 0 && current.getKind() == Problem.Kind.MEMBERS ? null : current;
      failures.incrementAndGet();
      return backoff.after(++consecutiveFailures);
    }
  }

  private static Problem toProblem(Exception failed) {
    Problem.Builder problem = Problem.newBuilder();
    return switch (failed) {
      case StorageFailure _ ->
          problem.setKind(Problem.Kind.STORAGE).setMessage(Failures.describe(failed)).build();
      case StatusRuntimeException _ ->
          problem
              .setKind(Problem.Kind.MEMBERS)
              .setMessage("a request to the members failed: " + Failures.describe(failed))
              .build();
      default -> problem.setMessage(Failures.describe(failed)).build();
    };
  }

  public Optional<Problem> problem() {
    return Optional.ofNullable(problem);
  }

  public long failureCount() {
    return failures.get();
  }

  /// Starts a thread that runs steps until `stop` is counted down.
  ///
  /// @param fatal called when an error terminates the thread
  public void start(CountDownLatch stop, Thread.UncaughtExceptionHandler fatal) {
    Thread.ofPlatform()
        .name("worker")
        .daemon()
        .uncaughtExceptionHandler(fatal)
        .start(() -> runUntil(stop));
  }

  private void runUntil(CountDownLatch stop) {
    try {
      boolean stopped = false;
      while (!stopped) {
        stopped = stop.await(step().toMillis(), TimeUnit.MILLISECONDS);
      }
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    }
  }
}
