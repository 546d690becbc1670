package io.coxswain.server.frontend.concurrency;

import com.google.protobuf.MessageLite;
import io.coxswain.api.error.WireError;
import io.coxswain.server.base.fault.RequestFailed;
import io.coxswain.server.frontend.api.response.ChunkSink;
import io.coxswain.server.frontend.api.response.ChunkedCall;
import io.coxswain.server.frontend.api.response.ChunkedResponses;
import io.coxswain.server.frontend.api.response.ResponseBudget;
import io.coxswain.server.frontend.api.response.TxnResponses;
import io.coxswain.server.limits.memory.FairPool;
import io.coxswain.server.statemachine.contract.Faults;
import io.grpc.Context;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.stub.ServerCallStreamObserver;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/// One call that is served on its own thread. The thread is interrupted when the client cancels or the call is evicted from its pool.
///
/// @param <R> the response
final class BlockingCall<R extends MessageLite> {
  /// The object overhead of a response, on top of its serialized size.
  private static final long RESPONSE_BYTES = 256;

  private final Semaphore ready = new Semaphore(0);
  private final ServerCallStreamObserver<R> client;
  private final ChunkedCall<?, ?> stream = ChunkedResponses.current();
  private final FairPool.Reservation reservation;
  private final long baseBytes;
  private final ResponseBudget responseBudget;

  // The thread that serves the call. Guarded by `this`.
  private @Nullable Thread thread;
  private boolean aborted;

  /// The memory reserved for a response that the client has not read. The reservation can outlive
  /// the call's thread.
  private volatile @Nullable CompletableFuture<ResponseBudget.Grant> unread;

  /// Wraps the current call. Construct it in the gRPC handler, because it reads the call's context.
  BlockingCall(
      ServerCallStreamObserver<R> client,
      FairPool pool,
      long baseBytes,
      ResponseBudget responseBudget) {
    this.client = client;
    this.baseBytes = baseBytes;
    this.responseBudget = responseBudget;
    this.reservation = pool.newReservation(stream.origin().holder(), this::abort);
  }

  void start(Executor threads, InProcessClients services, WaitingCalls.Work<R> work) {
    client.setOnCancelHandler(this::abort);
    client.setOnReadyThreshold(1);
    client.setOnReadyHandler(ready::release);
    try {
      setRetainedBytes(0);
      threads.execute(() -> run(services, work));
    } catch (RuntimeException | Error failure) {
      reservation.release();
      fail(failure);
    }
  }

  private void run(InProcessClients services, WaitingCalls.Work<R> work) {
    ChunkSink.ON_BEHALF_OF.set(stream.origin());
    // Closing the context cancels every inner call that is still open.
    try (Context.CancellableContext innerCalls = Context.ROOT.withCancellation()) {
      attachThread();
      innerCalls.call(() -> {
        work.run(services, this);
        return true;
      });
      client.onCompleted();
    } catch (Exception | Error failure) {
      fail(failure);
    } finally {
      ChunkSink.ON_BEHALF_OF.remove();
      reservation.release();
      stream.whenEnded(this::releaseResponseMemory);
    }
  }

  /// Sets how many bytes of stored data the call keeps while it blocks.
  ///
  /// @throws RequestFailed if the caller's share is full
  private void setRetainedBytes(long bytes) {
    if (!reservation.tryResize(baseBytes + bytes)) {
      throw new RequestFailed(WireError.TOO_MANY_REQUESTS);
    }
  }

  /// Sends the only response of a unary call.
  void respond(R response) throws InterruptedException {
    if (TxnResponses.needsMemoryReservation(response.getSerializedSize())) {
      setRetainedBytes(response.getSerializedSize());
    }
    send(response);
  }

  /// Sends responses on a stream, and waits until the client has read each.
  ///
  /// @param source the stored data that the responses were made from, which stays in memory meanwhile
  void sendAll(List<R> responses, List<? extends MessageLite> source) throws InterruptedException {
    long bytes = source.stream().mapToLong(each -> RESPONSE_BYTES + each.getSerializedSize()).sum();
    setRetainedBytes(TxnResponses.needsMemoryReservation(bytes) ? bytes : 0);
    for (R response : responses) {
      send(response);
      ready.drainPermits();
      while (!client.isReady()) {
        ready.acquire();
      }
      releaseResponseMemory();
    }
    setRetainedBytes(0);
  }

  private void send(R response) throws InterruptedException {
    int bytes = response.getSerializedSize();
    if (TxnResponses.needsMemoryReservation(bytes)) {
      CompletableFuture<ResponseBudget.Grant> grant =
          responseBudget
              .queueFor(bytes)
              .reserve(stream.origin().holder(), bytes, false, stream::reset);
      unread = grant;
      try {
        grant.get();
      } catch (ExecutionException rejected) {
        throw Faults.toStatus(rejected).asRuntimeException();
      }
    }
    client.onNext(response);
  }

  private void releaseResponseMemory() {
    CompletableFuture<ResponseBudget.Grant> grant = unread;
    unread = null;
    if (grant != null) {
      var _ = grant.thenAccept(ResponseBudget.Grant::release);
    }
  }

  private synchronized void attachThread() throws InterruptedException {
    if (aborted) {
      throw new InterruptedException();
    }
    thread = Thread.currentThread();
  }

  private synchronized void abort() {
    if (!aborted && thread != null) {
      thread.interrupt();
    }
    aborted = true;
  }

  private synchronized boolean isAborted() {
    return aborted;
  }

  private void fail(Throwable failure) {
    if (client.isCancelled()) {
      return;
    }
    try {
      client.onError(
          toEtcdStatus(isAborted() ? WireError.TOO_MANY_REQUESTS.status() : statusOf(failure))
              .asRuntimeException());
    } catch (RuntimeException | Error unsendable) {
      stream.reset();
    }
  }

  private static Status statusOf(Throwable failure) {
    return switch (failure) {
      case StatusException inner -> inner.getStatus();
      case InterruptedException _, RejectedExecutionException _ ->
          Status.UNAVAILABLE.withDescription("the member is stopping; retry on another member");
      default -> Faults.toStatus(failure);
    };
  }

  /// Reports etcd errors with the code `UNKNOWN`. etcd's lock and election services drop the code
  /// of inner errors, and its clients match on the text.
  private static Status toEtcdStatus(Status status) {
    String text = status.getDescription();
    return text != null && text.startsWith("etcdserver: ")
        ? Status.UNKNOWN.withDescription(text)
        : status;
  }
}
