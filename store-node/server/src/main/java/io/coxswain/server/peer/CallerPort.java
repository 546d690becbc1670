package io.coxswain.server.peer;

import io.grpc.Context;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import java.net.InetSocketAddress;

/// Tells a stream that is being opened which TCP port it comes from. The caller compares that port with its own to detect a proxy.
final class CallerPort implements ServerInterceptor {
  private static final Context.Key<Integer> PORT = Context.keyWithDefault("caller port", 0);

  /// The port while a stream is being opened over TCP, and otherwise 0.
  static int current() {
    return PORT.get();
  }

  @Override
  public <Q, R> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
    if (!(call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR)
        instanceof InetSocketAddress caller)) {
      return next.startCall(call, headers);
    }
    Context known = Context.current().withValue(PORT, caller.getPort());
    Context before = known.attach();
    try {
      return next.startCall(call, headers);
    } finally {
      known.detach(before);
    }
  }
}
