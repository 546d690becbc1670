package io.coxswain.server.frontend.gateway.json;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.coxswain.api.error.WireError;
import io.coxswain.server.frontend.api.access.CallerIdentity;
import io.coxswain.server.frontend.api.response.ChunkSink;
import io.coxswain.server.frontend.gateway.http.Exchange;
import io.coxswain.server.frontend.gateway.http.HttpReply;
import io.coxswain.server.frontend.gateway.http.HttpStatus;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.PrototypeMarshaller;
import io.grpc.Status;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/// Executes one JSON request as a gRPC call. A unary response is one JSON object. A stream has one
/// `{"result":...}` per line, and the next message is requested only after the previous one is
/// written. A large message is converted to text one chunk at a time.
final class JsonCall<Q extends Message, R extends Message> extends ClientCall.Listener<R> {
  private static final Metadata.Key<String> AUTHORIZATION =
      Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER);

  /// Matches the headers that are forwarded as gRPC metadata. The name must be a valid metadata
  /// key.
  private static final Pattern METADATA_NAME = Pattern.compile("grpc-metadata-([0-9a-z_.-]+)");

  /// Larger responses are printed in chunks, as the client reads them.
  private static final int WHOLE_BYTES_MAX = 4 << 10;

  private final Exchange exchange;
  private final ManagedChannel services;
  private final MethodDescriptor<Q, R> method;
  private final boolean streaming;
  private @Nullable ClientCall<Q, R> call;
  private @Nullable R response;
  private final JsonRange rangeSink;
  private final JsonLines lines;
  private boolean begun;

  /// Whether the call was cancelled. A sick member can do that while it is handed a request, by
  /// closing Patroni's connection.
  private boolean cancelled;

  /// Whether a message is being written. If the call closes meanwhile, [#closeStatus] holds its status.
  private boolean sending;

  private @Nullable Status closeStatus;

  private JsonCall(Exchange exchange, ManagedChannel services, MethodDescriptor<Q, R> method) {
    this.exchange = exchange;
    this.services = services;
    this.method = method;
    this.rangeSink = new JsonRange(exchange);
    this.lines = new JsonLines(exchange);
    this.streaming = !method.getType().serverSendsOneMessage();
  }

  /// @param method a method whose request and response are protobuf messages
  @SuppressWarnings("unchecked")
  static JsonCall<?, ?> of(
      Exchange exchange, ManagedChannel services, MethodDescriptor<?, ?> method) {
    return new JsonCall<>(exchange, services, (MethodDescriptor<Message, Message>) method);
  }

  /// Starts the call with the request body. For a client-streaming method, each JSON document in
  /// the body is one message.
  ///
  /// @param session the TLS session whose certificate identifies the caller if there is no token
  void start(Optional<SSLSession> session) {
    List<Message> requests;
    try {
      int documentsMax = method.getType().clientSendsOneMessage() ? 1 : Integer.MAX_VALUE;
      requests = Json.parse(exchange.call().body().bytes(), requestPrototype(), documentsMax);
    } catch (InvalidProtocolBufferException malformed) {
      finish(Status.INVALID_ARGUMENT.withDescription(malformed.getMessage()));
      return;
    }
    Metadata metadata = metadata();
    ClientCall<Q, R> started =
        session
            .map(tls -> CallerIdentity.of(metadata, tls).attachTo(services))
            .orElse(services)
            .newCall(method, CallOptions.DEFAULT);
    call = started;
    exchange.onDisconnect(() -> cancel("the HTTP client disconnected"));
    // The server side of the call starts on this thread, and gets its sink from this thread-local.
    ChunkSink.OPENING.set(rangeSink);
    try {
      started.start(this, metadata);
    } finally {
      ChunkSink.OPENING.remove();
    }
    started.request(1);
    sendRequests(requests);
    if (!cancelled
        && (method.getType().clientSendsOneMessage()
            || !exchange.streamRequestsTo(this::sendMoreRequests))) {
      started.halfClose();
    }
  }

  private void sendRequests(List<Message> requests) {
    for (Message request : requests) {
      if (!cancelled) {
        Objects.requireNonNull(call).sendMessage(asRequest(request));
      }
    }
  }

  private void cancel(@Nullable String reason) {
    cancelled = true;
    Objects.requireNonNull(call).cancel(reason, null);
  }

  private boolean sendMoreRequests(byte[] documents) {
    try {
      sendRequests(Json.parse(documents, requestPrototype(), Integer.MAX_VALUE));
      return Objects.requireNonNull(call).isReady();
    } catch (InvalidProtocolBufferException malformed) {
      cancel(malformed.getMessage());
      return false;
    }
  }

  @Override
  public void onReady() {
    exchange.runOnLoop(exchange::resumeReading);
  }

  @Override
  public void onMessage(R message) {
    if (streaming) {
      exchange.runOnLoop(() -> {
        begin();
        send(lines.print(message), this::requestNext);
      });
    } else {
      response = message;
      requestNext();
    }
  }

  @Override
  public void onClose(Status reported, Metadata trailers) {
    // Replace gRPC's text, which describes the in-process channel.
    Status status =
        reported.getCode() == Status.Code.UNAVAILABLE && services.isShutdown()
            ? Status.UNAVAILABLE.withDescription(WireError.STOPPED.text())
            : reported;
    exchange.runOnLoop(() -> {
      if (sending) {
        closeStatus = status;
      } else {
        finish(status);
      }
    });
  }

  private void requestNext() {
    Objects.requireNonNull(call).request(1);
  }

  private void begin() {
    if (!begun) {
      begun = true;
      exchange.beginResponse(200, Map.of("content-type", HttpReply.JSON));
    }
  }

  private void send(JsonChunks text, Runnable written) {
    sending = true;
    exchange.sendChunks(
        text,
        _ -> {},
        () -> {
          sending = false;
          written.run();
          if (!sending && closeStatus != null) {
            finish(closeStatus);
          }
        });
  }

  private void finish(Status status) {
    if (rangeSink.hasBegun()) {
      if (status.isOk()) {
        exchange.endResponse();
      } else {
        exchange.abort();
      }
    } else if (lines.isMidLine()) {
      exchange.abort();
    } else if (begun) {
      if (!status.isOk()) {
        exchange.sendChunk(ByteString.copyFromUtf8(errorLine(status)), () -> {});
      }
      exchange.endResponse();
    } else if (!status.isOk()) {
      exchange.respond(
          HttpReply.of(
              HttpStatus.of(status.getCode()),
              HttpReply.JSON,
              streaming ? errorLine(status) : HttpReply.errorBody(status)));
    } else {
      finish(response);
    }
  }

  private void finish(@Nullable R whole) {
    // Drop the reference, so that the parts of the response that are already sent can be
    // garbage-collected.
    response = null;
    if (whole == null || whole.getSerializedSize() <= WHOLE_BYTES_MAX) {
      exchange.respond(HttpReply.of(200, HttpReply.JSON, whole == null ? "" : Json.print(whole)));
    } else {
      begin();
      send(new JsonChunks("", whole, ""), exchange::endResponse);
    }
  }

  private static String errorLine(Status status) {
    return "{\"error\":" + HttpReply.errorBody(status) + "}\n";
  }

  /// Returns the metadata that grpc-gateway forwards: the token and the `grpc-metadata-*` headers.
  private Metadata metadata() {
    Metadata metadata = new Metadata();
    exchange.call().header("authorization").ifPresent(token -> metadata.put(AUTHORIZATION, token));
    exchange
        .call()
        .headers()
        .forEach((name, value) -> {
          Matcher marked = METADATA_NAME.matcher(name);
          if (marked.matches() && !name.endsWith(Metadata.BINARY_HEADER_SUFFIX)) {
            metadata.put(Metadata.Key.of(marked.group(1), Metadata.ASCII_STRING_MARSHALLER), value);
          }
        });
    return metadata;
  }

  private Message requestPrototype() {
    return Objects.requireNonNull(
        ((PrototypeMarshaller<Q>) method.getRequestMarshaller()).getMessagePrototype());
  }

  /// Casts a parsed request to this method's request type. The cast is safe because the request was
  /// parsed with this method's prototype.
  @SuppressWarnings("unchecked")
  private Q asRequest(Message request) {
    return (Q) request;
  }
}
