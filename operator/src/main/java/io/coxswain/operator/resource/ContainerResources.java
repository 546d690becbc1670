package io.coxswain.operator.resource;

import io.coxswain.crd.v1alpha1.PodSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.ResourceRequirementsBuilder;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The resources of the store container. Each field that the spec omits gets its default. Without a
/// memory limit, a member would size itself for its whole node.
final class ContainerResources {
  private static final String DISK = "ephemeral-storage";
  private static final Quantity CPU_REQUEST = new Quantity("100m");
  private static final Quantity MEMORY_REQUEST = new Quantity("384Mi");
  private static final Quantity MEMORY_LIMIT = new Quantity(PodSpec.MEMORY_LIMIT_DEFAULT);
  private static final Comparator<Quantity> BY_AMOUNT =
      Comparator.comparing(Quantity::getNumericalAmount);

  private ContainerResources() {}

  static ResourceRequirements of(@Nullable PodSpec pod) {
    Optional<PodSpec.Resources> wanted = Optional.ofNullable(pod).map(PodSpec::resources);
    Optional<PodSpec.Amounts> requests = wanted.map(PodSpec.Resources::requests);
    Optional<PodSpec.Amounts> limits = wanted.map(PodSpec.Resources::limits);
    Map<String, Quantity> effectiveLimits = new TreeMap<>();
    limits.map(PodSpec.Amounts::cpu).ifPresent(cpu -> effectiveLimits.put("cpu", cpu));
    effectiveLimits.put(
        "memory",
        limits
            .map(PodSpec.Amounts::memory)
            .orElseGet(() -> atLeast(requests.map(PodSpec.Amounts::memory), MEMORY_LIMIT)));
    limits
        .map(PodSpec.Amounts::ephemeralStorage)
        .ifPresent(disk -> effectiveLimits.put(DISK, disk));
    return new ResourceRequirementsBuilder()
        .withLimits(effectiveLimits)
        .withRequests(
            Map.of(
                "cpu",
                    request(
                        requests, PodSpec.Amounts::cpu, CPU_REQUEST, effectiveLimits.get("cpu")),
                "memory",
                    request(
                        requests,
                        PodSpec.Amounts::memory,
                        MEMORY_REQUEST,
                        effectiveLimits.get("memory"))))
        .addToRequests(
            requests
                .map(PodSpec.Amounts::ephemeralStorage)
                .map(disk -> Map.of(DISK, disk))
                .orElse(Map.of()))
        .build();
  }

  private static Quantity atLeast(Optional<Quantity> requested, Quantity defaultAmount) {
    return requested
        .filter(memory -> BY_AMOUNT.compare(memory, defaultAmount) > 0)
        .orElse(defaultAmount);
  }

  /// The request from the spec, or else the default capped at the limit.
  private static Quantity request(
      Optional<PodSpec.Amounts> requests,
      Function<PodSpec.Amounts, @Nullable Quantity> resource,
      Quantity defaultAmount,
      @Nullable Quantity limit) {
    return requests
        .map(resource)
        .orElseGet(() ->
            limit == null || BY_AMOUNT.compare(limit, defaultAmount) > 0 ? defaultAmount : limit);
  }
}
