package io.coxswain.operator.controller;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/// StoreClusters as JSON that nobody has checked. They can be listed, watched, read, and given a status.
public final class StoredClusters {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  private final Map<String, ObjectNode> byName = new TreeMap<>();
  private final List<String> events = new ArrayList<>();
  private boolean closed;

  /// Creates one.
  ///
  /// @param fields everything beside `metadata`, such as `"spec": {}`
  public synchronized void add(String name, String fields) {
    String cluster =
        """
        {"apiVersion":"coxswain.dev/v1alpha1","kind":"StoreCluster",
         "metadata":{"name":"%s","namespace":"demo","uid":"uid-of-%s","generation":1}%s}
        """
            .formatted(name, name, fields.isEmpty() ? "" : "," + fields);
    changed("ADDED", (ObjectNode) read(cluster));
  }

  synchronized void replaceSpec(String name, long generation, JsonNode spec) {
    ObjectNode cluster = Objects.requireNonNull(byName.get(name));
    cluster.set("spec", spec);
    cluster.withObject("/metadata").put("generation", generation);
    changed("MODIFIED", cluster);
  }

  /// Answers the cluster after a patch of its status; empty: it does not exist.
  synchronized Optional<String> patchStatus(String name, String patch) {
    ObjectNode cluster = byName.get(name);
    if (cluster == null) {
      return Optional.empty();
    }
    cluster.set("status", read(patch).get("status"));
    changed("MODIFIED", cluster);
    return Optional.of(cluster.toString());
  }

  synchronized void delete(String name) {
    ObjectNode cluster = byName.get(name);
    if (cluster != null) {
      changed("DELETED", cluster);
      byName.remove(name);
    }
  }

  synchronized Optional<String> get(String name) {
    return Optional.ofNullable(byName.get(name)).map(JsonNode::toString);
  }

  synchronized String list() {
    return "{\"kind\":\"StoreClusterList\",\"apiVersion\":\"coxswain.dev/v1alpha1\",\"metadata\":{\"resourceVersion\":\"%d\"},\"items\":%s}"
        .formatted(events.size(), byName.values());
  }

  /// Writes what happens after a resourceVersion, until [#close].
  void watch(int after, OutputStream out) throws IOException {
    for (int next = after; ; next++) {
      String event;
      synchronized (this) {
        while (!closed && next >= events.size()) {
          await();
        }
        if (closed) {
          return;
        }
        event = events.get(next);
      }
      out.write(event.getBytes(StandardCharsets.UTF_8));
      out.flush();
    }
  }

  /// Waits until a condition of a cluster is as described, and answers it.
  public synchronized JsonNode awaitCondition(
      String cluster, String type, Predicate<JsonNode> test) {
    long deadline = System.nanoTime() + PATIENCE.toNanos();
    while (System.nanoTime() < deadline) {
      JsonNode found = byName.getOrDefault(cluster, JSON.createObjectNode());
      for (JsonNode condition : found.at("/status/conditions")) {
        if (condition.path("type").asText().equals(type) && test.test(condition)) {
          return condition;
        }
      }
      await();
    }
    throw new AssertionError(
        "%s of %s never came to be as it should: %s".formatted(type, cluster, byName.get(cluster)));
  }

  synchronized void close() {
    closed = true;
    notifyAll();
  }

  private void changed(String how, ObjectNode cluster) {
    ObjectNode metadata = (ObjectNode) cluster.get("metadata");
    metadata.put("resourceVersion", String.valueOf(events.size() + 1));
    byName.put(metadata.get("name").asText(), cluster);
    events.add("{\"type\":\"%s\",\"object\":%s}\n".formatted(how, cluster));
    notifyAll();
  }

  /// Returns when something has changed, or after a second; callers look again in a loop.
  @SuppressWarnings("WaitNotInLoop")
  private void await() {
    try {
      wait(1000);
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(stopped);
    }
  }

  private static JsonNode read(String json) {
    try {
      return JSON.readTree(json);
    } catch (JsonProcessingException broken) {
      throw new IllegalArgumentException(json, broken);
    }
  }
}
