package io.coxswain.crd.v1alpha1;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceColumnDefinition;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinitionVersion;
import io.fabric8.kubernetes.api.model.apiextensions.v1.JSONSchemaProps;
import io.fabric8.kubernetes.client.CustomResource;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class SchemaTest {
  private static final CustomResourceDefinitionVersion CLUSTER = version(StoreCluster.class);
  private static final CustomResourceDefinitionVersion TASK = version(StoreTask.class);

  private static CustomResourceDefinitionVersion version(
      Class<? extends CustomResource<?, ?>> model) {
    return GeneratedDefinition.load(model).getSpec().getVersions().getFirst();
  }

  static Stream<CustomResourceDefinitionVersion> definitions() {
    return Stream.of(CLUSTER, TASK, version(StoreBackup.class));
  }

  private static JSONSchemaProps root(CustomResourceDefinitionVersion version) {
    return version.getSchema().getOpenAPIV3Schema();
  }

  @ParameterizedTest
  @MethodSource("definitions")
  void everyStringAndListIsCapped(CustomResourceDefinitionVersion version) {
    List<String> uncapped = new ArrayList<>();
    walk(
        "",
        root(version),
        (path, schema) -> {
          boolean list = "array".equals(schema.getType()) && schema.getMaxItems() == null;
          boolean text =
              "string".equals(schema.getType())
                  && schema.getMaxLength() == null
                  && schema.getEnum().isEmpty();
          if (list || text) {
            uncapped.add(path);
          }
        });
    assertThat(uncapped).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("definitions")
  void everyFieldIsExplained(CustomResourceDefinitionVersion version) {
    List<String> silent = new ArrayList<>();
    walk(
        "",
        root(version),
        (path, schema) -> {
          if (path.matches(".*\\.[A-Za-z]+")
              && !List.of(".spec", ".status").contains(path)
              && schema.getDescription() == null) {
            silent.add(path);
          }
        });
    assertThat(silent).isEmpty();
  }

  @Test
  void everyMessageStandsInExactlyOneRule() throws IllegalAccessException {
    // A block that stands in several places brings its rules along.
    Map<String, String> used = new HashMap<>();
    definitions()
        .forEach(version ->
            walk(
                "",
                root(version),
                (_, schema) ->
                    schema
                        .getXKubernetesValidations()
                        .forEach(rule -> used.put(rule.getRule(), rule.getMessage()))));
    List<String> declared = new ArrayList<>();
    for (Field field : Messages.class.getDeclaredFields()) {
      if (Modifier.isPublic(field.getModifiers())) {
        declared.add((String) field.get(null));
      }
    }
    assertThat(used.values()).containsExactlyInAnyOrderElementsOf(declared);
  }

  @ParameterizedTest
  @MethodSource("definitions")
  void noRuleIsRepeated(CustomResourceDefinitionVersion version) {
    walk(
        "",
        root(version),
        (path, schema) ->
            assertThat(schema.getXKubernetesValidations()).as(path).doesNotHaveDuplicates());
  }

  @ParameterizedTest
  @MethodSource("definitions")
  void nothingInStatusIsRequired(CustomResourceDefinitionVersion version) {
    JSONSchemaProps status = child(root(version), "status");
    List<String> demanding = new ArrayList<>();
    walk(
        "status",
        status,
        (path, schema) -> {
          boolean entryOfKeyedList = path.endsWith("[]");
          if (!schema.getRequired().isEmpty() && !entryOfKeyedList) {
            demanding.add(path);
          }
        });
    assertThat(demanding).isEmpty();
  }

  @Test
  void aByteLimitIsAPositiveSize() {
    JSONSchemaProps entries = child(child(child(root(CLUSTER), "spec"), "store"), "prefixLimits");
    String pattern = child(entries.getItems().getSchema(), "bytes").getPattern();

    assertThat(List.of("200Mi", "1.5Gi", "0.5Gi", "500M", "1k", "1000", "8589934592", "999999Ti"))
        .allMatch(size -> size.matches(pattern));
    assertThat(List.of("", "0", "0.0Gi", "-1Mi", "200m", "200MB", "1K", "0.5", "1.5", "9999999Ti"))
        .noneMatch(size -> size.matches(pattern));
  }

  @Test
  void conditionsAndMembersMergeByKey() {
    JSONSchemaProps status = child(root(CLUSTER), "status");
    assertThat(child(status, "conditions").getXKubernetesListType()).isEqualTo("map");
    assertThat(child(status, "conditions").getXKubernetesListMapKeys()).containsExactly("type");
    assertThat(child(status, "members").getXKubernetesListMapKeys()).containsExactly("name");
  }

  @Test
  void columnsTellTheStoryFromLeftToRight() {
    assertThat(columns(CLUSTER))
        .containsExactly(
            "Ready",
            "Leader",
            "Heartbeat-ms",
            "Election-ms",
            "Available",
            "Status",
            "Age",
            "Echo-p99-us",
            "Version",
            "Term");
    assertThat(columns(TASK)).containsExactly("Cluster", "Act", "Phase", "Age", "Message");
  }

  private static List<String> columns(CustomResourceDefinitionVersion version) {
    return version.getAdditionalPrinterColumns().stream()
        .map(CustomResourceColumnDefinition::getName)
        .toList();
  }

  @ParameterizedTest
  @MethodSource("definitions")
  void columnsPointAtFieldsThatExist(CustomResourceDefinitionVersion version) {
    List<String> paths =
        version.getAdditionalPrinterColumns().stream()
            .map(CustomResourceColumnDefinition::getJsonPath)
            .filter(path -> !path.startsWith(".metadata."))
            .toList();
    assertThat(paths).isNotEmpty().allSatisfy(path -> resolves(root(version), path));
  }

  private static void resolves(JSONSchemaProps root, String path) {
    JSONSchemaProps at = root;
    for (String step : Arrays.asList(path.replaceAll("\\[.*]", "[]").substring(1).split("\\."))) {
      boolean entry = step.endsWith("[]");
      at = child(at, entry ? step.substring(0, step.length() - 2) : step);
      if (entry) {
        at = at.getItems().getSchema();
      }
    }
  }

  private static JSONSchemaProps child(JSONSchemaProps parent, String name) {
    return Objects.requireNonNull(
        parent.getProperties().get(name), () -> "the schema has no field " + name);
  }

  private static void walk(
      String path, JSONSchemaProps schema, BiConsumer<String, JSONSchemaProps> visit) {
    visit.accept(path, schema);
    if (schema.getItems() != null && schema.getItems().getSchema() != null) {
      walk(path + "[]", schema.getItems().getSchema(), visit);
    }
    if (schema.getProperties() != null) {
      schema.getProperties().forEach((name, child) -> walk(path + "." + name, child, visit));
    }
  }
}
