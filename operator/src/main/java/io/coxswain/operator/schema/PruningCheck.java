package io.coxswain.operator.schema;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.base.Suppliers;
import io.coxswain.operator.view.SpecFields;
import io.fabric8.kubernetes.api.model.apiextensions.v1.JSONSchemaProps;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Finds the fields that an older CRD has pruned from a spec. A field counts as removed by the user
/// only if the generation has changed and the installed CRD has the field. Any other loss of a
/// field is pruning.
public final class PruningCheck {
  private static final JSONSchemaProps SPEC =
      Objects.requireNonNull(SchemaCheck.CLUSTER.getProperties().get("spec"));

  private PruningCheck() {}

  /// Compares a spec with the record of an earlier reconcile, and returns the new record.
  ///
  /// @param unknownFields the fields that the installed CRD lacks; called only if a field is gone
  public static SpecFields compare(
      SpecFields recorded, UntypedStoreCluster cluster, Supplier<List<String>> unknownFields) {
    long generation = Objects.requireNonNullElse(cluster.getMetadata().getGeneration(), 0L);
    JsonNode spec = StoreClusterReader.copyObject(cluster.getSpec());
    Set<String> used = new TreeSet<>();
    collectUsedFields("spec", SPEC, spec, used);
    Supplier<List<String>> unknown = Suppliers.memoize(unknownFields::get);
    Stream<String> newlyPruned =
        recorded.used().stream()
            .filter(field -> !isPresent("spec", spec, field))
            .filter(field ->
                generation == recorded.generation()
                    || unknown.get().stream().anyMatch(parent -> isWithin(field, parent)));
    // A pruned field stays in the list until the user sets it again. Its presence in the spec is
    // not enough, because the restored CRD may have filled in a default.
    Stream<String> stillPruned = recorded.pruned().stream().filter(field -> !used.contains(field));
    return new SpecFields(
        generation,
        List.copyOf(used),
        Stream.concat(stillPruned, newlyPruned).distinct().sorted().toList());
  }

  private static void collectUsedFields(
      String path, JSONSchemaProps schema, JsonNode value, Set<String> used) {
    if (schema.getItems() != null) {
      value.forEach(item -> collectUsedFields(path, schema.getItems().getSchema(), item, used));
    }
    schema
        .getProperties()
        .forEach((name, field) -> {
          if (value.hasNonNull(name) && !isDefault(field, value.get(name))) {
            used.add(path + "." + name);
            collectUsedFields(path + "." + name, field, value.get(name), used);
          }
        });
  }

  private static boolean isDefault(JSONSchemaProps field, JsonNode value) {
    return field.getDefault() != null && field.getDefault().toString().equals(value.toString());
  }

  /// Whether the JSON contains the field. This does not use the schema, because a newer operator
  /// may have recorded a field that the schema lacks.
  private static boolean isPresent(String path, JsonNode value, String field) {
    if (path.equals(field)) {
      return true;
    }
    if (value.isArray()) {
      return value.valueStream().anyMatch(item -> isPresent(path, item, field));
    }
    return isWithin(field, path)
        && value.properties().stream()
            .anyMatch(child -> isPresent(path + "." + child.getKey(), child.getValue(), field));
  }

  private static boolean isWithin(String field, String parent) {
    return field.equals(parent) || field.startsWith(parent + ".");
  }
}
