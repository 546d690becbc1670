package io.coxswain.server.frontend.api.redirect;

import io.coxswain.server.frontend.api.access.CallGate;
import io.coxswain.server.frontend.api.response.ChunkSink;
import io.grpc.Metadata;
import java.util.Objects;
import java.util.Optional;

/// Client libraries, by the signal that makes them try another member.
enum ClientKind {
  /// etcd's Go client repeats any request, up to 100 times, after one particular error text.
  GO,
  /// gRPC for Java, which jetcd uses, repeats a request once after `REFUSED_STREAM`.
  JAVA,
  /// Patroni changes to its next member when the connection closes.
  PATRONI,
  /// No such signal is known.
  OTHER;

  private static final Metadata.Key<String> USER_AGENT =
      Metadata.Key.of("user-agent", Metadata.ASCII_STRING_MARSHALLER);

  static ClientKind of(Metadata headers, ChunkSink stream) {
    Optional<String> json = stream.jsonUserAgent();
    if (json.isPresent()) {
      return json.get().startsWith("Patroni/") ? PATRONI : OTHER;
    }
    String agent = Objects.requireNonNullElse(headers.get(USER_AGENT), "");
    if (agent.contains("grpc-go/")) {
      // The interceptor that retries also sets this header. Plain generated stubs have neither.
      return headers.containsKey(CallGate.CLIENT_API_VERSION) ? GO : OTHER;
    }
    return agent.contains("grpc-java") ? JAVA : OTHER;
  }
}
