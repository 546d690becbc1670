package io.coxswain.server.storage.rocks;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;

/// A reference count for the native database. Closing waits for all current users and rejects new
/// ones, so that freed native memory is never accessed.
final class DbReferenceCount {
  /// The offset that is added to the count when closing begins. It keeps the count negative for any
  /// number of users.
  private static final int CLOSING = Integer.MIN_VALUE / 2;

  private final AtomicInteger users = new AtomicInteger();
  private final CountDownLatch empty = new CountDownLatch(1);

  void acquire() {
    if (users.incrementAndGet() < 0) {
      release();
      throw new IllegalStateException("the state store is closed");
    }
  }

  void release() {
    if (users.decrementAndGet() == CLOSING) {
      empty.countDown();
    }
  }

  /// Rejects new users and waits for the current ones to finish.
  ///
  /// @return false if it was already closed
  boolean close() {
    int active = users.getAndUpdate(count -> count < 0 ? count : count + CLOSING);
    if (active < 0) {
      return false;
    }
    if (active == 0) {
      empty.countDown();
    }
    boolean interrupted = false;
    while (empty.getCount() > 0) {
      try {
        empty.await();
      } catch (InterruptedException e) {
        // Keep waiting. Readers finish soon, and freeing their memory would crash the process.
        interrupted = true;
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
    return true;
  }
}
