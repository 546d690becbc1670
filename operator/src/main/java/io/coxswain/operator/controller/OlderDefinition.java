package io.coxswain.operator.controller;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.coxswain.crd.v1alpha1.StoreClusterStatus;
import io.coxswain.operator.schema.StoreClusterReader;
import io.coxswain.operator.view.ClusterNames;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/// What a definition that is older than this operator doesn't know: helm upgrades the one and not the other. Server-side apply refuses an
/// object as a whole for one such field, and names it, after the client library has tried for 20 s: so it is remembered. Thread-safe.
final class OlderDefinition {
  /// As structured-merge-diff writes them: `.status.members[name="config-0"].zone: field not declared in schema`.
  private static final Pattern UNKNOWN_FIELD =
      Pattern.compile("\\.status\\.([^\\s:]+): field not declared in schema");

  private static final KubernetesSerialization JSON = new KubernetesSerialization();

  private final Set<String> unknown = ConcurrentHashMap.newKeySet();

  /// Takes in why a status was refused. Answers whether the next try is another one.
  boolean learns(String refusal) {
    return UNKNOWN_FIELD
            .matcher(refusal)
            .results()
            .map(found -> found.group(1).replaceAll("\\[[^]]*]", ""))
            .filter(unknown::add)
            .count()
        > 0;
  }

  /// A status without the fields that are unknown.
  JsonNode pruned(JsonNode status) {
    JsonNode known = status.deepCopy();
    unknown.forEach(path -> remove(known, Arrays.asList(path.split("\\.", -1))));
    return known;
  }

  /// The status as the operator reads it back after writing it without the unknown fields.
  StoreClusterStatus asStored(ClusterNames names, StoreClusterStatus status) {
    return unknown.isEmpty()
        ? status
        : StoreClusterReader.status(names, pruned(JSON.convertValue(status, JsonNode.class)))
            .status();
  }

  /// In every entry where a list is on the way.
  private static void remove(JsonNode from, List<String> path) {
    if (from.isArray()) {
      from.forEach(entry -> remove(entry, path));
    } else if (from instanceof ObjectNode object) {
      if (path.size() == 1) {
        object.remove(path.getFirst());
      } else if (object.has(path.getFirst())) {
        remove(object.get(path.getFirst()), path.subList(1, path.size()));
      }
    }
  }
}
