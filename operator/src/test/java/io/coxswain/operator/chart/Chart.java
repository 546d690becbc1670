package io.coxswain.operator.chart;

import com.marcnuri.helm.Helm;
import com.marcnuri.helm.TemplateCommand;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.KubernetesResource;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// The chart, rendered without a cluster.
public final class Chart {
  static final Path DIRECTORY = Path.of("../helm/coxswain");

  /// Helm installs these CRDs if they are missing, and never touches them again.
  private static final List<Path> DEFINITIONS =
      List.of(
          DIRECTORY.resolve("charts/crds/crds/coxswain.dev_storeclusters.yaml"),
          DIRECTORY.resolve("charts/crds/crds/coxswain.dev_storetasks.yaml"),
          DIRECTORY.resolve("charts/crds/crds/coxswain.dev_storebackups.yaml"));

  private static final KubernetesSerialization SERIALIZATION = new KubernetesSerialization();
  static final String NAMESPACE = "coxswain-system";

  private Chart() {}

  /// Everything the chart renders with these values.
  static List<HasMetadata> objects(Map<String, ?> values) {
    return objects(text(values));
  }

  private static List<HasMetadata> objects(String text) {
    return Arrays.stream(text.split("(?m)^---$", -1))
        .filter(part -> part.lines().anyMatch(line -> line.startsWith("kind:")))
        .map(part -> (HasMetadata) SERIALIZATION.unmarshal(part, KubernetesResource.class))
        .toList();
  }

  /// All that an installation brings, as `helm template --include-crds` prints it.
  static String text(Map<String, ?> values) {
    return DEFINITIONS.stream().map(Chart::definition).collect(Collectors.joining())
        + textWithoutCrds(values);
  }

  /// The same without the CRDs, as `helm template` prints it.
  static String textWithoutCrds(Map<String, ?> values) {
    return text(NAMESPACE, values);
  }

  private static String definition(Path file) {
    try {
      return "# Source: coxswain/crds/%s\n%s".formatted(file.getFileName(), Files.readString(file));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// What a release in that namespace owns.
  static List<HasMetadata> owned(String namespace, Map<String, ?> values) {
    return objects(text(namespace, values));
  }

  /// What a release of that name owns.
  public static <T extends HasMetadata> List<T> ofRelease(String name, Class<T> kind) {
    return objects(text(name, NAMESPACE, Map.of())).stream()
        .filter(kind::isInstance)
        .map(kind::cast)
        .toList();
  }

  private static String text(String namespace, Map<String, ?> values) {
    return text("coxswain", namespace, values);
  }

  private static String text(String release, String namespace, Map<String, ?> values) {
    TemplateCommand command =
        new Helm(DIRECTORY)
            .template()
            .withName(release)
            .withNamespace(namespace)
            .withKubeVersion("1.35.0");
    values.forEach(command::set);
    return command.call();
  }

  public static <T extends HasMetadata> List<T> all(Class<T> kind, Map<String, ?> values) {
    return objects(values).stream().filter(kind::isInstance).map(kind::cast).toList();
  }

  static <T extends HasMetadata> T one(Class<T> kind, Map<String, ?> values) {
    List<T> found = all(kind, values);
    if (found.size() != 1) {
      throw new AssertionError(found.size() + " objects of kind " + kind.getSimpleName());
    }
    return found.getFirst();
  }
}
