package io.coxswain.server.frontend.gateway;

import io.coxswain.server.base.platform.Sockets;
import io.coxswain.server.frontend.api.backend.CallerLoop;
import io.coxswain.server.limits.memory.Holder;
import io.coxswain.server.limits.pacing.Pacing;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.internal.ThreadExecutorMap;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;

/// The event loops that serve clients.
public final class NettyLoops implements CallerLoop, AutoCloseable {
  private static final long QUIET_MILLIS = 0;
  private static final long CLOSE_MILLIS_MAX = 1000;

  /// Caps the number of event loops, because a pod without a CPU limit sees all CPUs of its node.
  /// Each loop costs a stack and socket buffers, which the memory plan does not count.
  private static final int LOOPS_MAX = 8;

  private final EventLoopGroup group;
  private final Map<EventExecutor, BackgroundSteps> background = new HashMap<>();

  /// @param processors how many CPUs the process may use; each gets a loop, up to a limit
  /// @param name the thread name prefix
  public NettyLoops(int processors, String name, Pacing pacing) {
    group =
        new MultiThreadIoEventLoopGroup(
            Math.min(processors, LOOPS_MAX), new DefaultThreadFactory(name), Sockets.ioHandlers());
    group.forEach(loop -> background.put(loop, new BackgroundSteps(loop, pacing)));
  }

  /// Returns the calling thread's event loop, or a direct executor if the thread has none.
  @Override
  public Executor current() {
    EventExecutor here = ThreadExecutorMap.currentExecutor();
    return here != null ? here : Runnable::run;
  }

  @Override
  public Executor backgroundExecutor(Holder holder) {
    BackgroundSteps steps = background.get(ThreadExecutorMap.currentExecutor());
    return steps == null ? current() : task -> steps.submit(holder, task);
  }

  @Override
  public Executor delayedExecutor(Duration delay) {
    EventExecutor here = ThreadExecutorMap.currentExecutor();
    return here == null
        ? current()
        : task -> {
          var _ = here.schedule(task, delay.toNanos(), TimeUnit.NANOSECONDS);
        };
  }

  /// Runs `task` on the calling thread's event loop, after the loop has read from all its sockets.
  ///
  /// @return false if the thread is not an event loop, or the loop is shutting down
  public static boolean tryRunAfterReads(Runnable task) {
    EventExecutor here = ThreadExecutorMap.currentExecutor();
    if (here == null) {
      return false;
    }
    try {
      here.execute(task);
      return true;
    } catch (RejectedExecutionException closing) {
      return false;
    }
  }

  /// Returns a future that completes when every loop has run a task, or the loops are stopping.
  public CompletableFuture<Void> probe() {
    try {
      return CompletableFuture.allOf(
          background.keySet().stream()
              .map(loop -> CompletableFuture.runAsync(() -> {}, loop))
              .toArray(CompletableFuture<?>[]::new));
    } catch (RejectedExecutionException stopping) {
      return CompletableFuture.completedFuture(null);
    }
  }

  EventLoopGroup group() {
    return group;
  }

  /// Stops the loops once their ports are closed.
  @Override
  public void close() {
    group
        .shutdownGracefully(QUIET_MILLIS, CLOSE_MILLIS_MAX, TimeUnit.MILLISECONDS)
        .awaitUninterruptibly(CLOSE_MILLIS_MAX);
  }
}
