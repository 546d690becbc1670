package io.coxswain.operator.storeclient;

import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import io.grpc.Deadline;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.PrototypeMarshaller;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// Calls a member with JSON over HTTP/1.1, on a new connection each time. A member that has reached
/// its memory limit for client connections rejects new gRPC connections, but still serves these
/// one-off requests.
final class JsonFallback {
  private static final JsonFormat.Parser JSON = JsonFormat.parser().ignoringUnknownFields();

  private JsonFallback() {}

  /// Sends the request and returns the response.
  ///
  /// @throws StatusRuntimeException if the member returns an error
  /// @throws IOException if there is no valid response
  @SuppressWarnings("unchecked") // the response prototype has type R
  static <Q extends Message, R extends Message> R call(
      Endpoint member, MethodDescriptor<Q, R> method, Q request, Deadline deadline)
      throws IOException {
    HttpResponse<String> response =
        send(
            member,
            HttpRequest.newBuilder(uri(member, method))
                .POST(BodyPublishers.ofString(JsonFormat.printer().print(request)))
                .build(),
            deadline);
    if (response.statusCode() != HttpURLConnection.HTTP_OK) {
      com.google.rpc.Status.Builder error = com.google.rpc.Status.newBuilder();
      JSON.merge(response.body(), error);
      throw Status.fromCodeValue(error.getCode())
          .withDescription(error.getMessage())
          .asRuntimeException();
    }
    Message prototype =
        ((PrototypeMarshaller<R>) method.getResponseMarshaller()).getMessagePrototype();
    Message.Builder read = Objects.requireNonNull(prototype).newBuilderForType();
    JSON.merge(response.body(), read);
    return (R) read.build();
  }

  /// Uses the full gRPC method name as the path, because etcd's `/v3/` paths do not authenticate
  /// users by client certificate.
  private static URI uri(Endpoint member, MethodDescriptor<?, ?> method) throws IOException {
    String path = "/" + method.getFullMethodName();
    try {
      String scheme = member.identity().isPresent() ? "https" : "http";
      return new URI(scheme, null, member.host(), member.port(), path, null, null);
    } catch (URISyntaxException noHost) {
      throw new IOException(noHost);
    }
  }

  private static HttpClient connect(Endpoint member) throws IOException {
    HttpClient.Builder http =
        HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .proxy(HttpClient.Builder.NO_PROXY);
    if (member.identity().isPresent()) {
      http.sslContext(member.identity().get().credentials().sslContext());
    }
    return http.build();
  }

  private static HttpResponse<String> send(Endpoint member, HttpRequest request, Deadline deadline)
      throws IOException {
    HttpClient http = connect(member);
    CompletableFuture<HttpResponse<String>> response =
        http.sendAsync(
            request, BodyHandlers.limiting(BodyHandlers.ofString(), Channels.INBOUND_BYTES_MAX));
    try {
      return response.get(deadline.timeRemaining(TimeUnit.NANOSECONDS), TimeUnit.NANOSECONDS);
    } catch (ExecutionException | TimeoutException failure) {
      throw new IOException(failure);
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
      throw new IOException(stopped);
    } finally {
      response.cancel(true);
      http.shutdownNow();
    }
  }
}
