package io.coxswain.operator.apiserver;

import static io.coxswain.operator.apiserver.RecordingApiServer.yaml;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// The StoreClusters of a [RecordingApiServer] in the namespace `demo`.
public final class StoredClusters {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  private final ObjectStore store;

  StoredClusters(ObjectStore store) {
    this.store = store;
  }

  /// Creates or replaces a cluster.
  ///
  /// @param fields everything beside `metadata`, such as `"spec": {}`
  public void add(String name, String fields) {
    String cluster =
        """
        {"apiVersion":"coxswain.dev/v1alpha1","kind":"StoreCluster",
         "metadata":{"name":"%s","namespace":"demo","uid":"uid-of-%s","generation":1}%s}
        """
            .formatted(name, name, fields.isEmpty() ? "" : "," + fields);
    store.put(key(name), (ObjectNode) yaml(cluster));
  }

  public void replaceSpec(String name, long generation, JsonNode spec) {
    Consumer<ObjectNode> change =
        cluster -> {
          cluster.set("spec", spec);
          cluster.withObject("/metadata").put("generation", generation);
        };
    var _ = store.update(key(name), change).orElseThrow();
  }

  public void delete(String name) {
    store.delete(key(name));
  }

  /// Waits until a condition of a cluster passes the test, and returns it.
  public JsonNode awaitCondition(String cluster, String type, Predicate<JsonNode> test) {
    long deadline = System.nanoTime() + TIMEOUT.toNanos();
    synchronized (store) {
      while (System.nanoTime() < deadline) {
        JsonNode found = store.get(key(cluster)).orElseGet(JsonNodeFactory.instance::objectNode);
        for (JsonNode condition : found.at("/status/conditions")) {
          if (condition.path("type").asText().equals(type) && test.test(condition)) {
            return condition;
          }
        }
        try {
          store.wait(1000);
        } catch (InterruptedException stopped) {
          Thread.currentThread().interrupt();
          throw new IllegalStateException(stopped);
        }
      }
    }
    throw new AssertionError(
        "timed out waiting for %s of %s".formatted(type, store.get(key(cluster))));
  }

  private static ObjectStore.ObjectKey key(String name) {
    return new ObjectStore.ObjectKey("storeclusters", "demo", name);
  }
}
