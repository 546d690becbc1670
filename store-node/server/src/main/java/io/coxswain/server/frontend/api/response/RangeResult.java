package io.coxswain.server.frontend.api.response;

import io.coxswain.api.etcd.RangeResponse;
import io.grpc.stub.StreamObserver;

/// The response to a range: whole, or in chunks if it is large. The client receives one message either way.
public sealed interface RangeResult {
  /// Sends the message. The caller then completes the call.
  void sendTo(StreamObserver<RangeResponse> client);

  /// A response that is in memory, and that gRPC sends.
  record Whole(RangeResponse response) implements RangeResult {
    @Override
    public void sendTo(StreamObserver<RangeResponse> client) {
      client.onNext(response);
    }
  }

  /// A response that is read from the store chunk by chunk while it is sent, bypassing gRPC.
  record Chunked(ChunkedCall<?, ?> call, ChunkedCall.ChunkedMessage chunks) implements RangeResult {
    @Override
    public void sendTo(StreamObserver<RangeResponse> client) {
      call.sendChunked(chunks);
    }
  }
}
