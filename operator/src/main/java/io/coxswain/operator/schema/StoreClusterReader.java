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

/// Types the spec and the status of one StoreCluster. Never fails: whatever an older definition, a newer
/// operator or a stray hand left there is reported or dropped.
public final class StoreClusterReader {
  static final JsonMapper JSON =
      JsonMapper.builder().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES).build();
  private static final StorageSpec NO_STORAGE = StorageSpecBuilder.builder().size("0").build();
  private static final StoreClusterSpec NOTHING_WANTED =
      StoreClusterSpecBuilder.builder().storage(NO_STORAGE).build();

  private StoreClusterReader() {}

  /// A spec, as far as it can be understood.
  ///
  /// @param spec without the fields that break a rule
  /// @param problems those fields, each with its value and what it should be; empty: the spec is sound
  public record Reading(StoreClusterSpec spec, List<String> problems) {}

  public static Reading spec(@Nullable JsonNode raw) {
    ObjectNode json = object(raw);
    List<String> problems = new ArrayList<>(SchemaCheck.prune(SchemaCheck.CLUSTER, "spec", json));
    JsonNode site = json.path("site");
    if (!site.has("name")
        || !site.has("peerURL")
        || (site.has("join") && !site.path("join").has("endpoints"))) {
      // The members are observed by these fields even while the spec is invalid.
      json.remove("site");
    }
    StoreClusterSpec spec = NOTHING_WANTED;
    try {
      spec = withStorage(JSON.treeToValue(json, StoreClusterSpec.class));
    } catch (JsonProcessingException | IllegalArgumentException untyped) {
      problems.add("cannot parse the spec: " + untyped.getMessage());
    }
    if (problems.isEmpty()) {
      problems.addAll(SpecRules.broken(spec));
    }
    return new Reading(spec, List.copyOf(problems));
  }

  /// A status, as far as it can be understood.
  ///
  /// @param status without the parts that nobody can go by
  /// @param dropped those parts; empty: the status is sound
  public record StatusReading(StoreClusterStatus status, List<String> dropped) {}

  /// Status is ours, and whatever is lost of it is found again by looking at the world. One that has lost
  /// something speaks of no generation, so that it is written anew.
  public static StatusReading status(ClusterNames names, @Nullable JsonNode raw) {
    ObjectNode json = object(raw);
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

  /// A copy of a spec or a status; empty where it is absent or no object.
  static ObjectNode object(@Nullable JsonNode raw) {
    return raw instanceof ObjectNode object
        ? object.deepCopy()
        : JsonNodeFactory.instance.objectNode();
  }

  private static StoreClusterSpec withStorage(StoreClusterSpec spec) {
    boolean sized = spec.storage() != null && spec.storage().size() != null;
    return sized ? spec : spec.withStorage(NO_STORAGE);
  }
}
