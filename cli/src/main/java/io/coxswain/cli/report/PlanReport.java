package io.coxswain.cli.report;

import com.fasterxml.jackson.databind.JsonNode;
import io.coxswain.operator.plan.Forecast;
import java.util.List;
import java.util.stream.Stream;

/// The result of `plan`: the spec changes in a manifest, and the steps that the operator would
/// take.
///
/// @param changes one line for each changed field
public record PlanReport(String cluster, List<String> changes, List<Forecast.Stage> stages) {
  /// The fields that differ, such as `spec.replicas: 3 → 5`.
  public static Stream<String> changes(String path, JsonNode before, JsonNode after) {
    if (before.equals(after)) {
      return Stream.empty();
    }
    if (!before.isObject() || !after.isObject()) {
      return Stream.of("%s: %s → %s".formatted(path, formatValue(before), formatValue(after)));
    }
    return Stream.concat(before.propertyStream(), after.propertyStream())
        .map(field -> field.getKey())
        .distinct()
        .sorted()
        .flatMap(name -> changes(path + "." + name, before.path(name), after.path(name)));
  }

  private static String formatValue(JsonNode value) {
    if (value.isMissingNode()) {
      return "(not set)";
    }
    return value.isValueNode() ? value.asText() : value.toString();
  }
}
