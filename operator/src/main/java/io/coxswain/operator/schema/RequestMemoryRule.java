package io.coxswain.operator.schema;

import io.coxswain.crd.v1alpha1.PodSpec;
import io.coxswain.crd.v1alpha1.StoreClusterSpec;
import io.coxswain.crd.v1alpha1.StoreSpec;
import io.coxswain.operator.view.Quantities;
import io.fabric8.kubernetes.api.model.Quantity;
import java.math.BigDecimal;
import java.util.Optional;

/// Checks that `store.maxRequestBytes` fits the members' memory limit. A member holds several
/// copies of a JSON request, so an oversized request would crash it with an `OutOfMemoryError`.
final class RequestMemoryRule {
  private static final long MEMORY_PER_REQUEST_BYTE = 128;
  private static final long MIB = 1 << 20;

  private RequestMemoryRule() {}

  static Optional<String> violation(StoreClusterSpec spec) {
    return Optional.ofNullable(spec.store())
        .map(StoreSpec::maxRequestBytes)
        .map(bytes -> bytes * MEMORY_PER_REQUEST_BYTE)
        .filter(needed -> memoryLimit(spec).compareTo(BigDecimal.valueOf(needed)) < 0)
        .map(needed ->
            "store.maxRequestBytes needs a memory limit of %d times its value, or one request can crash a member: set pod.resources.limits.memory to at least %dMi, or lower it"
                .formatted(MEMORY_PER_REQUEST_BYTE, Math.ceilDiv(needed, MIB)));
  }

  private static BigDecimal memoryLimit(StoreClusterSpec spec) {
    Optional<PodSpec.Resources> resources = Optional.ofNullable(spec.pod()).map(PodSpec::resources);
    BigDecimal usual = new Quantity(PodSpec.MEMORY_LIMIT_DEFAULT).getNumericalAmount();
    return memory(resources.map(PodSpec.Resources::limits))
        .or(() -> memory(resources.map(PodSpec.Resources::requests)).map(usual::max))
        .orElse(usual);
  }

  private static Optional<BigDecimal> memory(Optional<PodSpec.Amounts> amounts) {
    return amounts
        .map(PodSpec.Amounts::memory)
        .flatMap(memory -> Quantities.parseAmount(memory.toString()));
  }
}
