package io.coxswain.server.frontend.api.redirect;

import io.coxswain.server.frontend.api.access.CallGate;
import io.coxswain.server.frontend.api.response.ChunkSink;
import io.grpc.Metadata;
import java.util.Objects;
import java.util.Optional;

/// Classifies client libraries by the signal that makes them try another member.
enum ClientKind {
  /// etcd's Go client, which retries any request up to 100 times if it fails with "there is no
  /// connection available".
  GO,
  /// gRPC for Java, which jetcd uses. It retries a request once after `REFUSED_STREAM`.
  JAVA,
  /// Patroni, which switches to its next endpoint when the connection closes.
  PATRONI,
  /// Any other client. There is no known way to make it try another member.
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
      // Only etcd's Go client sets this header. A plain grpc-go stub does not, and it also lacks
      // that client's retries.
      return headers.containsKey(CallGate.CLIENT_API_VERSION) ? GO : OTHER;
    }
    return agent.contains("grpc-java") ? JAVA : OTHER;
  }
}
