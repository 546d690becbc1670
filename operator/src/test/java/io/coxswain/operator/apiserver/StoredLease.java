package io.coxswain.operator.apiserver;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The leader election Lease of a [RecordingApiServer], with optimistic locking.
public final class StoredLease {
  public static final String RELEASED = "";

  private static final String MAY_USE_LEASES =
      """
      {"status":{"resourceRules":[{"apiGroups":["*"],"resources":["*"],"verbs":["*"]}]}}
      """;

  private final List<String> holders = new ArrayList<>();
  private @Nullable ObjectNode lease;
  private int version;
  private boolean silent;

  public StoredLease(RecordingApiServer server) {
    server.serve("/apis/coordination.k8s.io/", this::handle);
    // JOSDK checks its permissions before it starts the election.
    server.serve(
        "/apis/authorization.k8s.io/v1/selfsubjectrulesreviews",
        _ -> Response.of(201, MAY_USE_LEASES));
  }

  /// Every holder so far, the oldest first.
  public synchronized List<String> holders() {
    return List.copyOf(holders);
  }

  /// Gives the Lease to a replica that is not running, for longer than any test.
  public synchronized void giveTo(String holder) {
    store(
        (ObjectNode)
            RecordingApiServer.yaml(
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
  public synchronized void stopResponding() {
    silent = true;
  }

  private synchronized Response handle(Request request) {
    if (silent) {
      return Response.NONE;
    }
    if (!request.method().equals("GET")) {
      ObjectNode sent = (ObjectNode) request.json();
      if (sent.at("/metadata/resourceVersion").asInt() != version) {
        return Response.of(409, "{}");
      }
      // A merge patch keeps the fields that it omits.
      store(
          request.method().equals("PATCH") && lease != null
              ? ObjectStore.merged(lease, sent)
              : sent);
    }
    return Response.of(lease == null ? 404 : 200, lease == null ? "{}" : lease.toString());
  }

  private void store(ObjectNode next) {
    next.withObjectProperty("metadata").put("resourceVersion", String.valueOf(++version));
    lease = next;
    String holder = next.at("/spec/holderIdentity").asText(RELEASED);
    if (holders.isEmpty() || !holders.getLast().equals(holder)) {
      holders.add(holder);
    }
  }
}
