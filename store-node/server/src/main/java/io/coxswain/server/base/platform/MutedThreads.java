package io.coxswain.server.base.platform;

import org.jspecify.annotations.Nullable;

/// Suppresses the logs of the creating thread and of the threads that it starts, until it is
/// closed.

public final class MutedThreads implements AutoCloseable {
  private static final InheritableThreadLocal<@Nullable MutedThreads> MARK =
      new InheritableThreadLocal<>();

  private volatile boolean closed;

  public MutedThreads() {
    MARK.set(this);
  }

  /// Whether the current thread is muted. Threads in the shared pools of gRPC and Netty never are,
  /// even if a muted thread started them.
  public static boolean isCurrentThreadMuted() {
    MutedThreads mark = MARK.get();
    String name = Thread.currentThread().getName();
    return mark != null
        && !mark.closed
        && !name.startsWith("grpc-")
        && !name.startsWith("globalEventExecutor");
  }

  @Override
  public void close() {
    closed = true;
    MARK.remove();
  }
}
