package io.coxswain.operator.observe;

import java.util.concurrent.Semaphore;
import java.util.function.Supplier;

/// Limits concurrent work on the API server, in FIFO order. If a thousand clusters sent their
/// requests together, all of them would time out.
public final class ReadLimiter {
  private final Semaphore permits;

  public ReadLimiter(int concurrency) {
    permits = new Semaphore(concurrency, true);
  }

  /// Waits for a permit, and runs the work while holding it.
  public <T> T withPermit(Supplier<T> work) {
    permits.acquireUninterruptibly();
    try {
      return work.get();
    } finally {
      permits.release();
    }
  }
}
