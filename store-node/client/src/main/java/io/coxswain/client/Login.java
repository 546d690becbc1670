package io.coxswain.client;

import io.coxswain.api.error.WireError;
import io.coxswain.api.etcd.AuthGrpc;
import io.coxswain.api.etcd.AuthenticateRequest;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.MetadataUtils;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Authenticates before a channel's first call, and attaches the token to every call. The token is
/// not refreshed, so the caller must open a new channel once it is rejected.
final class Login implements ClientInterceptor {
  private static final Metadata.Key<String> TOKEN =
      Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER);
  private static final Duration LOGIN_MAX = Duration.ofSeconds(10);

  private final AuthenticateRequest request;
  private final Optional<String> previousPassword;
  private @Nullable ClientInterceptor withToken;

  private Login(AuthenticateRequest request, Optional<String> previousPassword) {
    this.request = request;
    this.previousPassword = previousPassword;
  }

  /// Returns the login interceptor, or an empty list if the credentials have no username.
  static List<ClientInterceptor> interceptorsFor(ClientCredentials credentials) throws IOException {
    String password = credentials.read(ClientCredentials.PASSWORD).orElse("");
    Optional<String> previous =
        readPreviousPassword(credentials).filter(found -> !found.equals(password));
    return credentials
        .read(ClientCredentials.USERNAME)
        .<ClientInterceptor>map(name ->
            new Login(
                AuthenticateRequest.newBuilder().setName(name).setPassword(password).build(),
                previous))
        .stream()
        .toList();
  }

  private static Optional<String> readPreviousPassword(ClientCredentials credentials)
      throws IOException {
    try {
      return credentials.read(ClientCredentials.PREVIOUS_PASSWORD);
    } catch (AccessDeniedException _) {
      // Treat an unreadable file as absent. A replicator makes the file readable only by its own OS
      // user, and other users may share the directory.
      return Optional.empty();
    }
  }

  @Override
  public synchronized <Q, R> ClientCall<Q, R> interceptCall(
      MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
    if (withToken == null) {
      Metadata headers = new Metadata();
      try {
        headers.put(TOKEN, logIn(next));
      } catch (StatusRuntimeException refused) {
        if (!Failures.hasWireError(refused, WireError.AUTH_NOT_ENABLED)) {
          throw refused;
        }
      }
      withToken = MetadataUtils.newAttachHeadersInterceptor(headers);
    }
    return withToken.interceptCall(method, options, next);
  }

  private String logIn(Channel member) {
    var auth = AuthGrpc.newBlockingStub(member).withDeadlineAfter(LOGIN_MAX);
    try {
      return auth.authenticate(request).getToken();
    } catch (StatusRuntimeException refused) {
      if (previousPassword.isEmpty() || !Failures.hasWireError(refused, WireError.AUTH_FAILED)) {
        throw refused;
      }
      return auth.authenticate(request.toBuilder().setPassword(previousPassword.get()).build())
          .getToken();
    }
  }
}
