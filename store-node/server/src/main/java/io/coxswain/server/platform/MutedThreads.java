package io.coxswain.server.platform;

import org.jspecify.annotations.Nullable;

/// Marks the calling thread, and the threads that descend from it, as ones whose log records are dropped, until it is closed.

public final class MutedThreads implements AutoCloseable {
  private static final InheritableThreadLocal<@Nullable MutedThreads> MARK =
      new InheritableThreadLocal<>();

  private volatile boolean closed;

  public MutedThreads() {
    MARK.set(this);
  }

  /// The shared pools of gRPC and Netty are never muted, whichever thread has made them grow.
  public static boolean includeCurrent() {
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
