package io.coxswain.api.error;

import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.Status;

/// A server call that tolerates being closed more than once, where gRPC would throw. The first
/// close wins, and later headers and messages are dropped. Thread-safe.
public class ClosedOnce<Q, R> extends SimpleForwardingServerCall<Q, R> {
  private volatile boolean closed;

  public ClosedOnce(ServerCall<Q, R> call) {
    super(call);
  }

  protected final boolean isClosed() {
    return closed;
  }

  @Override
  public synchronized void sendHeaders(Metadata headers) {
    if (!closed) {
      super.sendHeaders(headers);
    }
  }

  @Override
  public synchronized void sendMessage(R message) {
    if (!closed) {
      super.sendMessage(message);
    }
  }

  @Override
  public synchronized void close(Status status, Metadata trailers) {
    if (!closed) {
      closed = true;
      super.close(status, trailers);
    }
  }
}
