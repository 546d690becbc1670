package io.coxswain.server.platform;

import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/// Runs each task on a thread of its own, for what blocks and comes once in a long while.
public final class PassingThreads implements Executor {
  /// The same for tasks that must not overlap.
  public static ExecutorService inTurn() {
    return Executors.newSingleThreadExecutor(Thread.ofVirtual().name("passing").factory());
  }

  /// Runs tasks in order on a platform thread, for file I/O that may hang. That would occupy a carrier of the virtual threads.
  public static Executor dedicated(String name) {
    return Executors.newSingleThreadExecutor(
        Thread.ofPlatform().name(name).daemon().inheritInheritableThreadLocals(false).factory());
  }

  @Override
  public void execute(Runnable task) {
    Thread.ofVirtual().name("passing").start(task);
  }
}
