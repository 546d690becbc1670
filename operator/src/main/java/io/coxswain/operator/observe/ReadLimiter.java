package io.coxswain.operator.observe;

import java.util.concurrent.Semaphore;
import java.util.function.Supplier;

/// Limits concurrent work on the API server, in FIFO order. If a thousand clusters sent their
/// requests together, all of them would time out.
public final class ReadLimiter {
  private final Semaphore free;

  public ReadLimiter(int atOnce) {
    free = new Semaphore(atOnce, true);
  }

  /// Waits for a permit, and runs the work while holding it.
  public <T> T take(Supplier<T> work) {
    free.acquireUninterruptibly();
    try {
      return work.get();
    } finally {
      free.release();
    }
  }
}
