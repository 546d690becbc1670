package io.coxswain.operator;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import io.coxswain.operator.controller.RecordingApiServer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The leader election Lease of a [RecordingApiServer], with optimistic locking.
final class StoredLease {
  static final String RELEASED = "";

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String MAY_USE_LEASES =
      """
      {"status":{"resourceRules":[{"apiGroups":["*"],"resources":["*"],"verbs":["*"]}]}}
      """;

  private final List<String> holders = new ArrayList<>();
  private @Nullable ObjectNode lease;
  private int version;
  private boolean silent;

  StoredLease(RecordingApiServer server) {
    server.serve("/apis/coordination.k8s.io/", this::handle);
    // JOSDK checks its permissions before it starts the election.
    server.serve(
        "/apis/authorization.k8s.io/v1/selfsubjectrulesreviews",
        exchange -> respond(exchange, 201, MAY_USE_LEASES));
  }

  /// Every holder so far, the oldest first.
  synchronized List<String> holders() {
    return List.copyOf(holders);
  }

  /// Gives the Lease to a replica that is not running, for longer than any test.
  synchronized void giveTo(String holder) throws IOException {
    store(
        (ObjectNode)
            JSON.readTree(
                """
                {"apiVersion":"coordination.k8s.io/v1","kind":"Lease",
                 "metadata":{"name":"coxswain-operator","namespace":"demo"},
                 "spec":{"holderIdentity":"%s","leaseDurationSeconds":15,
                  "acquireTime":"2999-01-01T00:00:00.000000Z",
                  "renewTime":"2999-01-01T00:00:00.000000Z"}}
                """
                    .formatted(holder)));
  }

  /// Leaves all further requests without a response.
  synchronized void stopResponding() {
    silent = true;
  }

  private synchronized void handle(HttpExchange exchange) throws IOException {
    if (silent) {
      return;
    }
    if (!exchange.getRequestMethod().equals("GET")) {
      ObjectNode sent = (ObjectNode) JSON.readTree(exchange.getRequestBody());
      if (sent.at("/metadata/resourceVersion").asInt() != version) {
        respond(exchange, 409, "{}");
        return;
      }
      // A merge patch keeps the fields that it omits.
      boolean merges = exchange.getRequestMethod().equals("PATCH") && lease != null;
      store(merges ? JSON.readerForUpdating(lease).readValue(sent.toString()) : sent);
    }
    respond(exchange, lease == null ? 404 : 200, lease == null ? "{}" : lease.toString());
  }

  private void store(ObjectNode next) {
    next.withObjectProperty("metadata").put("resourceVersion", String.valueOf(++version));
    lease = next;
    String holder = next.at("/spec/holderIdentity").asText(RELEASED);
    if (holders.isEmpty() || !holders.getLast().equals(holder)) {
      holders.add(holder);
    }
  }

  private static void respond(HttpExchange exchange, int code, String body) throws IOException {
    byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
    try (exchange) {
      exchange.getResponseHeaders().add("Content-Type", "application/json");
      exchange.sendResponseHeaders(code, bytes.length);
      exchange.getResponseBody().write(bytes);
    }
  }
}
