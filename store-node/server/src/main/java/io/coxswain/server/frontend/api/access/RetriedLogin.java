package io.coxswain.server.frontend.api.access;

import io.coxswain.api.error.WireError;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.Status;

/// Rewords the temporary failures of a login, so that they do not end the client's watch.
///
/// etcd's Go client logs in whenever it reopens a watch stream. If the login fails with one of
/// etcd's error texts, the client discards the gRPC code and abandons the watch. If it fails with
/// `UNAVAILABLE` and any other text, the client retries, also on its other endpoints.
final class RetriedLogin<Q, R> extends SimpleForwardingServerCall<Q, R> {
  RetriedLogin(ServerCall<Q, R> call) {
    super(call);
  }

  @Override
  public void close(Status status, Metadata trailers) {
    boolean reword =
        status.getCode() == Status.Code.UNAVAILABLE && WireError.of(status).isPresent();
    super.close(
        reword ? status.withDescription("cannot log in yet: " + status.getDescription()) : status,
        trailers);
  }
}
