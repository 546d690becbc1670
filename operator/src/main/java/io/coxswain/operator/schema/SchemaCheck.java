package io.coxswain.operator.schema;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.coxswain.crd.v1alpha1.StoreBackup;
import io.coxswain.crd.v1alpha1.StoreCluster;
import io.coxswain.crd.v1alpha1.StoreTask;
import io.coxswain.operator.view.Quantities;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.api.model.apiextensions.v1.JSONSchemaProps;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Validates JSON against the CRD schema that this operator was built with, as the API server
/// would. It removes the invalid fields, so that the rest can be deserialized.
final class SchemaCheck {
  static final JSONSchemaProps CLUSTER = load(StoreCluster.class);
  static final JSONSchemaProps TASK = load(StoreTask.class);
  static final JSONSchemaProps BACKUP = load(StoreBackup.class);
  private static final int SHOWN_CHARACTERS_MAX = 60;

  private final List<String> violations = new ArrayList<>();

  private SchemaCheck() {}

  /// Removes the fields that violate the schema from a spec or a status.
  ///
  /// @param root the schema of the resource
  /// @param part `spec` or `status`
  /// @return one message per violation, with the field, its value and what was expected
  static List<String> prune(JSONSchemaProps root, String part, ObjectNode json) {
    SchemaCheck check = new SchemaCheck();
    check.pruneObject(part, Objects.requireNonNull(root.getProperties().get(part), part), json);
    return check.violations;
  }

  private static JSONSchemaProps load(Class<? extends CustomResource<?, ?>> model) {
    String definition = "/META-INF/fabric8/%s-v1.yml".formatted(CustomResource.getCRDName(model));
    try (InputStream stream = model.getResourceAsStream(definition)) {
      if (stream == null) {
        throw new IllegalStateException(definition + " is missing in this build");
      }
      return Serialization.unmarshal(stream, CustomResourceDefinition.class)
          .getSpec()
          .getVersions()
          .getFirst()
          .getSchema()
          .getOpenAPIV3Schema();
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  private void pruneObject(String path, JSONSchemaProps schema, ObjectNode json) {
    // The API server drops a null as if the field weren't there.
    json.properties().removeIf(field -> field.getValue().isNull());
    schema
        .getProperties()
        .forEach((name, child) -> {
          JsonNode value = json.get(name);
          if (value != null && !validateAndPrune(path + "." + name, child, value)) {
            json.remove(name);
          }
        });
    Optional.ofNullable(schema.getRequired()).orElse(List.of()).stream()
        .filter(name -> !json.has(name))
        .map(name -> path + "." + name)
        .filter(name -> violations.stream().noneMatch(found -> found.startsWith(name + " ")))
        .forEach(name -> violations.add(name + " is missing"));
  }

  private boolean validateAndPrune(String path, JSONSchemaProps schema, JsonNode value) {
    Optional<String> wrong = checkValue(schema, value);
    if (wrong.isPresent()) {
      violations.add("%s is %s, but must be %s".formatted(path, abbreviate(value), wrong.get()));
      return false;
    }
    Optional<String> broken = PatternRules.firstViolation(schema, value);
    if (broken.isPresent()) {
      violations.add("%s is %s: %s".formatted(path, abbreviate(value), broken.get()));
      return false;
    }
    if (value instanceof ObjectNode object) {
      pruneObject(path, schema, object);
    } else if (value instanceof ArrayNode list) {
      for (int i = list.size() - 1; i >= 0; i--) {
        if (!validateAndPrune(
            "%s[%d]".formatted(path, i), schema.getItems().getSchema(), list.get(i))) {
          list.remove(i);
        }
      }
    }
    return true;
  }

  /// Describes what the value must be, or returns empty if it is valid.
  private static Optional<String> checkValue(JSONSchemaProps schema, JsonNode value) {
    if (Boolean.TRUE.equals(schema.getXKubernetesIntOrString())) {
      // Every int-or-string field in Coxswain's CRDs is a quantity.
      return errorUnless(
          value.isNumber() || Quantities.parseAmount(value.asText("")).isPresent(),
          "a quantity such as 500m, 2 or 1.5Gi, or be omitted");
    }
    return switch (schema.getType()) {
      case "object" -> errorUnless(value.isObject(), "an object");
      case "boolean" -> errorUnless(value.isBoolean(), "true or false");
      case "integer" -> checkNumber(schema, value);
      case "array" -> value.isArray() ? checkLength(schema, value.size()) : Optional.of("a list");
      case "string" ->
          value.isTextual() ? checkString(schema, value.asText()) : Optional.of("a string");
      default -> Optional.empty();
    };
  }

  private static Optional<String> checkLength(JSONSchemaProps schema, int items) {
    return schema.getMinItems() != null && items < schema.getMinItems()
        ? Optional.of("a longer list")
        : errorUnless(isAtMost(items, schema.getMaxItems()), "a shorter list");
  }

  private static Optional<String> checkNumber(JSONSchemaProps schema, JsonNode value) {
    if (!value.isIntegralNumber() || !value.canConvertToLong()) {
      return Optional.of("a whole number");
    }
    double min = schema.getMinimum() == null ? Long.MIN_VALUE : schema.getMinimum();
    double max = schema.getMaximum() == null ? Long.MAX_VALUE : schema.getMaximum();
    return errorUnless(
        value.asLong() >= min && value.asLong() <= max, "from %.0f to %.0f".formatted(min, max));
  }

  private static Optional<String> checkString(JSONSchemaProps schema, String value) {
    List<JsonNode> allowed = Optional.ofNullable(schema.getEnum()).orElse(List.of());
    if (!allowed.isEmpty()) {
      return errorUnless(
          allowed.stream().anyMatch(option -> option.asText().equals(value)),
          "one of " + String.join(", ", allowed.stream().map(JsonNode::asText).toList()));
    }
    if (!isAtMost(value.length(), schema.getMaxLength())) {
      return Optional.of("at most %d characters long".formatted(schema.getMaxLength()));
    }
    if (schema.getMinLength() != null && value.length() < schema.getMinLength()) {
      return Optional.of("at least %d characters long".formatted(schema.getMinLength()));
    }
    String pattern = schema.getPattern();
    return errorUnless(pattern == null || value.matches(pattern), "of the form " + pattern);
  }

  private static boolean isAtMost(long size, @Nullable Long max) {
    return max == null || size <= max;
  }

  private static Optional<String> errorUnless(boolean valid, String expected) {
    return valid ? Optional.empty() : Optional.of(expected);
  }

  private static String abbreviate(JsonNode value) {
    String text = value.toString();
    return text.length() <= SHOWN_CHARACTERS_MAX
        ? text
        : text.substring(0, SHOWN_CHARACTERS_MAX) + "...";
  }
}
