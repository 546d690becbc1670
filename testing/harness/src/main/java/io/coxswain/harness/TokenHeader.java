package io.coxswain.harness;

import io.coxswain.api.etcd.AuthGrpc;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.stub.MetadataUtils;

/// Sends the current auth token, if there is one, with every call but a login. Thread-safe.
final class TokenHeader implements ClientInterceptor {
  private static final Metadata.Key<String> KEY =
      Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER);

  private volatile String token = "";

  void set(String token) {
    this.token = token;
  }

  @Override
  public <Q, R> ClientCall<Q, R> interceptCall(
      MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
    String current = token;
    Metadata headers = new Metadata();
    if (!current.isEmpty() && !method.equals(AuthGrpc.getAuthenticateMethod())) {
      headers.put(KEY, current);
    }
    return MetadataUtils.newAttachHeadersInterceptor(headers).interceptCall(method, options, next);
  }
}
