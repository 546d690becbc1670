package io.coxswain.server.node.training;

import io.grpc.stub.StreamObserver;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/// Runs many calls of one kind with a fixed concurrency.
///
/// @param <A> the response type
final class Burst<A> {
  /// The time limit of a burst. Reaching it is not a failure: a slow machine just collects fewer
  /// JIT profiles.
  private static final long SECONDS_MAX = 20;

  private final int total;
  private final int concurrency;
  private final Call<A> call;
  private final AtomicInteger started = new AtomicInteger();
  private final AtomicLong failed = new AtomicLong();
  private final CountDownLatch ended;
  private volatile boolean timedOut;

  /// One asynchronous call.
  ///
  /// @param <A> the response type
  @FunctionalInterface
  interface Call<A> {
    /// @param n the index of the call in the burst, starting at 0
    /// @param observer receives the response
    void start(int n, StreamObserver<A> observer);
  }

  /// @param total the number of calls
  /// @param concurrency the number of calls in flight at a time
  Burst(int total, int concurrency, Call<A> call) {
    this.total = total;
    this.concurrency = concurrency;
    this.call = call;
    this.ended = new CountDownLatch(concurrency);
  }

  /// Blocks until all calls have completed or the time limit is reached.
  ///
  /// @return the number of failed calls
  long run() throws InterruptedException {
    for (int i = 0; i < concurrency; i++) {
      startNext();
    }
    if (!ended.await(SECONDS_MAX, TimeUnit.SECONDS)) {
      timedOut = true;
    }
    return failed.get();
  }

  private void startNext() {
    int n = started.getAndIncrement();
    if (n >= total || timedOut) {
      ended.countDown();
    } else {
      call.start(n, new End());
    }
  }

  private final class End implements StreamObserver<A> {
    @Override
    public void onNext(A response) {}

    @Override
    public void onError(Throwable failure) {
      failed.incrementAndGet();
      startNext();
    }

    @Override
    public void onCompleted() {
      startNext();
    }
  }
}
