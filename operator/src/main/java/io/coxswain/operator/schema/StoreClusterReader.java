package io.coxswain.operator.schema;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.coxswain.crd.v1alpha1.StorageSpec;
import io.coxswain.crd.v1alpha1.StorageSpecBuilder;
import io.coxswain.crd.v1alpha1.StoreClusterSpec;
import io.coxswain.crd.v1alpha1.StoreClusterSpecBuilder;
import io.coxswain.crd.v1alpha1.StoreClusterStatus;
import io.coxswain.operator.view.ClusterNames;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Deserializes the spec and the status of a StoreCluster. It never throws: invalid content from an
/// older CRD, a newer operator or a manual edit is reported or dropped.
public final class StoreClusterReader {
  static final JsonMapper JSON =
      JsonMapper.builder().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES).build();
  private static final StorageSpec NO_STORAGE = StorageSpecBuilder.builder().size("0").build();
  private static final StoreClusterSpec EMPTY_SPEC =
      StoreClusterSpecBuilder.builder().storage(NO_STORAGE).build();

  private StoreClusterReader() {}

  /// The result of parsing a spec.
  ///
  /// @param spec the spec without the fields that violate the schema
  /// @param problems one message per violation; empty if the spec is valid
  public record Reading(StoreClusterSpec spec, List<String> problems) {}

  public static Reading parseSpec(@Nullable JsonNode raw) {
    ObjectNode json = copyObject(raw);
    List<String> problems = new ArrayList<>(SchemaCheck.prune(SchemaCheck.CLUSTER, "spec", json));
    JsonNode site = json.path("site");
    if (!site.has("name")
        || !site.has("peerURL")
        || (site.has("join") && !site.path("join").has("endpoints"))) {
      // Drop spec.site if it is incomplete, because the operator uses its fields to observe the
      // members even while the spec is invalid.
      json.remove("site");
    }
    StoreClusterSpec spec = EMPTY_SPEC;
    try {
      spec = withStorage(JSON.treeToValue(json, StoreClusterSpec.class));
    } catch (JsonProcessingException | IllegalArgumentException untyped) {
      problems.add("cannot parse the spec: " + untyped.getMessage());
    }
    if (problems.isEmpty()) {
      problems.addAll(SpecRules.violations(spec));
    }
    return new Reading(spec, List.copyOf(problems));
  }

  /// The result of parsing a status.
  ///
  /// @param status the status without its invalid parts
  /// @param dropped one message per dropped part; empty if the status is valid
  public record StatusReading(StoreClusterStatus status, List<String> dropped) {}

  /// Parses a status and drops its invalid parts, which the operator rebuilds by observing the
  /// cluster. If anything is dropped, `observedGeneration` is cleared so that the status is
  /// rewritten.
  public static StatusReading parseStatus(ClusterNames names, @Nullable JsonNode raw) {
    ObjectNode json = copyObject(raw);
    List<String> dropped = StatusCheck.prune(names, json);
    if (!dropped.isEmpty()) {
      json.remove("observedGeneration");
    }
    try {
      return new StatusReading(JSON.treeToValue(json, StoreClusterStatus.class), dropped);
    } catch (JsonProcessingException | IllegalArgumentException untyped) {
      return new StatusReading(
          StoreClusterStatus.UNWRITTEN,
          List.of("cannot parse the status: " + untyped.getMessage()));
    }
  }

  /// Copies a spec or a status. Returns an empty object if it is absent or not an object.
  static ObjectNode copyObject(@Nullable JsonNode raw) {
    return raw instanceof ObjectNode object
        ? object.deepCopy()
        : JsonNodeFactory.instance.objectNode();
  }

  private static StoreClusterSpec withStorage(StoreClusterSpec spec) {
    boolean sized = spec.storage() != null && spec.storage().size() != null;
    return sized ? spec : spec.withStorage(NO_STORAGE);
  }
}
