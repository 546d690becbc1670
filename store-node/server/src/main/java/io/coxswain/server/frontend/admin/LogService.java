package io.coxswain.server.frontend.admin;

import io.coxswain.api.backup.LogGrpc;
import io.coxswain.api.backup.ReadLogRequest;
import io.coxswain.api.backup.ReadLogResponse;
import io.coxswain.api.error.WireError;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.function.LongFunction;

/// Implements `coxswain.backup.v1.Log`, through which backups read the Raft log.
public final class LogService extends LogGrpc.LogImplBase {
  /// The maximum number of concurrent calls. A call counts until its client has received the
  /// response.
  private static final int CALLS_MAX = 8;

  private final LongFunction<CompletableFuture<ReadLogResponse>> log;
  private final Semaphore permits = new Semaphore(CALLS_MAX);

  /// @param log reads entries, starting at the given index
  public LogService(LongFunction<CompletableFuture<ReadLogResponse>> log) {
    this.log = log;
  }

  @Override
  public void read(ReadLogRequest request, StreamObserver<ReadLogResponse> client) {
    if (!permits.tryAcquire()) {
      client.onError(WireError.TOO_MANY_REQUESTS.status().asRuntimeException());
      return;
    }
    CompletableFuture<ReadLogResponse> response = log.apply(request.getFromIndex());
    Runnable releasePermit =
        () -> {
          var _ = response.whenComplete((_, _) -> permits.release());
        };
    ServerCallStreamObserver<ReadLogResponse> call =
        (ServerCallStreamObserver<ReadLogResponse>) client;
    call.setOnCloseHandler(releasePermit);
    UnaryResponses.send(call, response, releasePermit);
  }
}
