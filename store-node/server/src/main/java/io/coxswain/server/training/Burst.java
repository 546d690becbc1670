package io.coxswain.server.training;

import io.grpc.stub.StreamObserver;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/// Runs many calls of one kind with a fixed concurrency.
///
/// @param <A> the response type
final class Burst<A> {
  /// The time limit of a burst. A slow machine keeps the JIT profiles collected until then.
  private static final long SECONDS_MAX = 20;

  private final int total;
  private final int underWay;
  private final Call<A> call;
  private final AtomicInteger begun = new AtomicInteger();
  private final AtomicLong failed = new AtomicLong();
  private final CountDownLatch ended;
  private volatile boolean over;

  /// One asynchronous call.
  ///
  /// @param <A> the response type
  @FunctionalInterface
  interface Call<A> {
    /// @param n the index of the call in the burst, starting at 0
    /// @param end receives the response
    void start(int n, StreamObserver<A> end);
  }

  /// @param total the number of calls
  /// @param underWay the number of calls in flight at a time
  Burst(int total, int underWay, Call<A> call) {
    this.total = total;
    this.underWay = underWay;
    this.call = call;
    this.ended = new CountDownLatch(underWay);
  }

  /// Blocks until all calls have completed or the time limit is reached.
  ///
  /// @return the number of failed calls
  long run() throws InterruptedException {
    for (int i = 0; i < underWay; i++) {
      next();
    }
    if (!ended.await(SECONDS_MAX, TimeUnit.SECONDS)) {
      over = true;
    }
    return failed.get();
  }

  private void next() {
    int n = begun.getAndIncrement();
    if (n >= total || over) {
      ended.countDown();
    } else {
      call.start(n, new End());
    }
  }

  private final class End implements StreamObserver<A> {
    @Override
    public void onNext(A answer) {}

    @Override
    public void onError(Throwable failure) {
      failed.incrementAndGet();
      next();
    }

    @Override
    public void onCompleted() {
      next();
    }
  }
}
