package io.coxswain.server.base.platform;

import java.io.Closeable;
import java.io.IOException;
import java.util.Deque;
import java.util.concurrent.ConcurrentLinkedDeque;

/// Closes resources in the reverse order of their addition, even if some fail. Thread-safe.
public final class Resources implements Closeable {
  private final Deque<AutoCloseable> open = new ConcurrentLinkedDeque<>();

  /// Registers a resource to be closed, and returns it.
  public <T extends AutoCloseable> T add(T resource) {
    open.push(resource);
    return resource;
  }

  public void onClose(AutoCloseable action) {
    open.push(action);
  }

  @Override
  public void close() throws IOException {
    IOException first = null;
    for (AutoCloseable next = open.poll(); next != null; next = open.poll()) {
      try {
        next.close();
      } catch (Exception failure) {
        first = first == null ? new IOException(failure) : first;
      }
    }
    if (first != null) {
      throw first;
    }
  }
}
