package io.coxswain.server.base.platform;

import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/// Runs each task on a new virtual thread. It is meant for infrequent, blocking tasks.
public final class BackgroundThreads implements Executor {
  /// Returns an executor that runs tasks one at a time on a virtual thread.
  public static ExecutorService newSequentialExecutor() {
    return Executors.newSingleThreadExecutor(Thread.ofVirtual().name("passing").factory());
  }

  /// Returns an executor that runs tasks in order on a platform thread. Use it for file I/O that
  /// may hang, which on a virtual thread would block a carrier thread.
  public static ExecutorService newPlatformThreadExecutor(String name) {
    return Executors.newSingleThreadExecutor(
        Thread.ofPlatform().name(name).daemon().inheritInheritableThreadLocals(false).factory());
  }

  @Override
  public void execute(Runnable task) {
    Thread.ofVirtual().name("passing").start(task);
  }
}
