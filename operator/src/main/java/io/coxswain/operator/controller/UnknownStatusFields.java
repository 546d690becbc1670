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

/// Tracks the status fields that an outdated CRD lacks. Helm upgrades the operator but not its
/// CRDs. Server-side apply rejects the whole object if one field is unknown, and names that field.
/// The error arrives only after the client's retries, so this class remembers the fields to avoid
/// repeating the delay. Thread-safe.
final class UnknownStatusFields {
  /// Matches the error from structured-merge-diff, such as
  /// `.status.members[name="config-0"].zone: field not declared in schema`.
  private static final Pattern UNKNOWN_FIELD =
      Pattern.compile("\\.status\\.([^\\s:]+): field not declared in schema");

  private static final KubernetesSerialization JSON = new KubernetesSerialization();

  private final Set<String> unknown = ConcurrentHashMap.newKeySet();

  /// Records the unknown fields that an error names. Returns true if any is new, so that a retry
  /// may succeed.
  boolean recordUnknownFields(String refusal) {
    return UNKNOWN_FIELD
            .matcher(refusal)
            .results()
            .map(found -> found.group(1).replaceAll("\\[[^]]*]", ""))
            .filter(unknown::add)
            .count()
        > 0;
  }

  /// Returns a copy of the status without the fields that the CRD lacks.
  JsonNode withoutUnknownFields(JsonNode status) {
    JsonNode known = status.deepCopy();
    unknown.forEach(path -> remove(known, Arrays.asList(path.split("\\.", -1))));
    return known;
  }

  /// The status as the operator reads it back after writing it without the unknown fields.
  StoreClusterStatus asStored(ClusterNames names, StoreClusterStatus status) {
    return unknown.isEmpty()
        ? status
        : StoreClusterReader.parseStatus(
                names, withoutUnknownFields(JSON.convertValue(status, JsonNode.class)))
            .status();
  }

  /// Removes the field at `path`, descending into every element of the arrays along the path.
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
