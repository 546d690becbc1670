package io.coxswain.server.frontend.api.response;

import io.coxswain.server.statemachine.contract.Exports;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.function.UnaryOperator;

/// Sends an export, such as a snapshot, to a gRPC client.
///
/// @param <R> the response type
public final class ExportCall<R> implements Exports.Receiver<R> {
  /// The send buffer limit. With gRPC's default of 32 KiB, every blob would cost two thread
  /// switches.
  private static final int UNSENT_BYTES_MAX = 256 << 10;

  private final ServerCallStreamObserver<R> call;
  private final UnaryOperator<R> complete;
  private final ChunkedCall<?, ?> stream = ChunkedResponses.current();
  private volatile boolean closed;

  /// Wraps the current call. Construct it in the gRPC handler, because it reads the call's context.
  ///
  /// @param complete fills in the response fields that the export does not know
  public ExportCall(StreamObserver<R> client, Exports exports, UnaryOperator<R> complete) {
    this.call = (ServerCallStreamObserver<R>) client;
    this.complete = complete;
    call.setOnReadyThreshold(UNSENT_BYTES_MAX);
    call.setOnReadyHandler(exports::wake);
    // Without a cancel handler, sending to a cancelled call throws.
    call.setOnCancelHandler(() -> {});
    stream.whenEnded(() -> {
      closed = true;
      exports.wake();
    });
  }

  @Override
  public boolean isReady() {
    return call.isReady();
  }

  @Override
  public boolean isClosed() {
    return closed;
  }

  @Override
  public void send(R message) {
    call.onNext(complete.apply(message));
  }

  @Override
  public void end(Status status) {
    if (status.isOk()) {
      call.onCompleted();
    } else {
      call.onError(status.asRuntimeException());
    }
  }

  @Override
  public void abort() {
    stream.reset();
  }
}
