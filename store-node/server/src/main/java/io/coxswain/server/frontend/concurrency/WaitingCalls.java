package io.coxswain.server.frontend.concurrency;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import io.coxswain.server.frontend.api.access.CallerIdentity;
import io.coxswain.server.frontend.api.response.ChunkedResponses;
import io.coxswain.server.frontend.api.response.ResponseBudget;
import io.coxswain.server.limits.memory.FairPool;
import io.grpc.Channel;
import io.grpc.StatusException;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.Executor;

/// Serves Lock and Election calls, each on its own thread and within the memory budget.
///
/// @param threads an executor with one thread per call
/// @param shortCalls memory for calls that do not wait for other clients
/// @param waitingCalls memory for calls that do
public record WaitingCalls(
    Channel services,
    Executor threads,
    FairPool shortCalls,
    FairPool waitingCalls,
    ResponseBudget responseBudget) {
  /// The memory of a parked virtual thread and of both ends of its inner watch.
  private static final long CALL_BYTES = 16 << 10;

  /// How many copies of the lock or election name a call holds, in keys, range ends and the
  /// response.
  private static final long NAME_COPIES = 4;

  /// The body of a call. An exception ends the call with its status.
  @FunctionalInterface
  interface Work<R extends MessageLite> {
    void run(InProcessClients services, BlockingCall<R> call)
        throws InterruptedException, StatusException;
  }

  /// Serves a call that does not wait for other clients. Call it in the gRPC handler.
  <R extends MessageLite> void serveShortCall(StreamObserver<R> client, Work<R> work) {
    start(shortCalls, CALL_BYTES, client, work);
  }

  /// Serves a call that waits on the lock or election `name`. Call it in the gRPC handler.
  <R extends MessageLite> void serveWaitingCall(
      ByteString name, StreamObserver<R> client, Work<R> work) {
    start(waitingCalls, CALL_BYTES + NAME_COPIES * name.size(), client, work);
  }

  private <R extends MessageLite> void start(
      FairPool pool, long bytes, StreamObserver<R> client, Work<R> work) {
    new BlockingCall<>((ServerCallStreamObserver<R>) client, pool, bytes, responseBudget)
        .start(
            threads,
            new InProcessClients(
                services, CallerIdentity.current(), ChunkedResponses.current().cleanupClaim()),
            work);
  }
}
