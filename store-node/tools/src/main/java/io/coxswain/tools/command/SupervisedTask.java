package io.coxswain.tools.command;

import com.google.common.base.Throwables;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// Runs a task on another thread, and aborts it when a periodic check fails.
final class SupervisedTask {
  private static final long CHECK_MILLIS = 20;

  private SupervisedTask() {}

  /// Returns the result of `work`, or throws as soon as `check` throws. Downloads and RocksDB ignore interrupts, so the caller must then
  /// exit the process.
  static <T> T run(Callable<T> work, Runnable check) throws IOException {
    check.run();
    FutureTask<T> task = new FutureTask<>(work);
    Thread.ofPlatform().name("supervised").daemon().start(task);
    try {
      while (true) {
        try {
          return task.get(CHECK_MILLIS, TimeUnit.MILLISECONDS);
        } catch (TimeoutException _) {
          check.run();
        }
      }
    } catch (ExecutionException failed) {
      Throwable cause = Objects.requireNonNull(failed.getCause());
      Throwables.throwIfInstanceOf(cause, IOException.class);
      Throwables.throwIfUnchecked(cause);
      throw new IOException(cause);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("the command was interrupted");
    } finally {
      task.cancel(true);
    }
  }
}
