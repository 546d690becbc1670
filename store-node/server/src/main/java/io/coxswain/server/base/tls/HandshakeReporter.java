package io.coxswain.server.base.tls;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;

/// Logs the TLS failure of an outgoing call, and puts the cause into its status. gRPC itself
/// reports only `ssl exception` or `io exception`.
///
/// @param address the address of the member that the channel connects to
public record HandshakeReporter(TlsContexts contexts, String address) implements ClientInterceptor {

  @Override
  public <Q, R> ClientCall<Q, R> interceptCall(
      MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
    return new SimpleForwardingClientCall<>(next.newCall(method, options)) {
      @Override
      public void start(Listener<R> listener, Metadata headers) {
        super.start(
            new SimpleForwardingClientCallListener<R>(listener) {
              @Override
              public void onClose(Status status, Metadata trailers) {
                super.onClose(reportTlsFailure(status), trailers);
              }
            },
            headers);
      }
    };
  }

  private Status reportTlsFailure(Status status) {
    Throwable cause = status.getCause();
    return cause == null || !HandshakeFailure.isCausedByTls(cause)
        ? status
        : status.withDescription(
            "TLS failed: " + contexts.reportOutgoingFailure(address, cause).reason());
  }
}
