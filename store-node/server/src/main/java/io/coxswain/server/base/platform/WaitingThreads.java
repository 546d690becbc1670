package io.coxswain.server.base.platform;

import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/// Provides an unbounded number of virtual threads for calls that block for a long time. A blocked
/// virtual thread costs almost nothing.
public final class WaitingThreads {
  private WaitingThreads() {}

  /// Creates an executor, which the caller must shut down.
  public static ExecutorService newExecutor() {
    return Executors.newThreadPerTaskExecutor(
        Thread.ofVirtual().name("waiting call ", 0).factory());
  }
}
