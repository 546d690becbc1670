package io.coxswain.operator.view;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Detects external edits of a StatefulSet's image or resources, such as `kubectl set image`. The
/// pod template carries a fingerprint of the values that the operator set.
public final class ContainerFingerprint {
  private ContainerFingerprint() {}

  /// The fingerprint of a container's image and resources, with quantities normalized.
  public static String of(Container container) {
    Optional<ResourceRequirements> resources = Optional.ofNullable(container.getResources());
    return Fingerprint.of(
        Arrays.asList(
            container.getImage(),
            amounts(resources.map(ResourceRequirements::getRequests)),
            amounts(resources.map(ResourceRequirements::getLimits))));
  }

  /// The fingerprint of a StatefulSet's store container, if it has one.
  public static Optional<String> ofStatefulSet(StatefulSet set) {
    return container(set).map(ContainerFingerprint::of);
  }

  /// The store container in the StatefulSet's pod template.
  public static Optional<Container> container(StatefulSet set) {
    return Optional.ofNullable(set.getSpec())
        .flatMap(spec -> Optional.ofNullable(spec.getTemplate()))
        .flatMap(template -> Optional.ofNullable(template.getSpec()))
        .flatMap(pod ->
            pod.getContainers().stream()
                .filter(container -> OwnContainer.STORE.equals(container.getName()))
                .findFirst());
  }

  private static Map<String, String> amounts(Optional<Map<String, Quantity>> resources) {
    Map<String, String> amounts = new TreeMap<>();
    resources
        .orElseGet(Map::of)
        .forEach((name, amount) -> amounts.put(name, normalize(amount.getNumericalAmount())));
    return amounts;
  }

  private static String normalize(BigDecimal amount) {
    return amount.stripTrailingZeros().toPlainString();
  }
}
