package io.coxswain.operator.resource;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.crd.v1alpha1.PodSpec;
import io.coxswain.crd.v1alpha1.PodSpecAmountsBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Whatever the spec leaves out, a member has a memory limit, and no request is above its limit.
class ContainerResourcesTest {
  @Test
  void withoutAWord() {
    assertThat(told(ContainerResources.of(null))).isEqualTo("cpu=100m memory=384Mi; memory=768Mi");
    assertThat(told(ContainerResources.of(PodSpec.of(null))))
        .isEqualTo("cpu=100m memory=384Mi; memory=768Mi");
  }

  @ParameterizedTest
  @CsvSource(
      nullValues = "-",
      value = {
        "2, -, -, -, cpu=2 memory=384Mi; memory=768Mi",
        "-, 2Gi, -, -, cpu=100m memory=2Gi; memory=2Gi",
        "-, -, 4, -, cpu=100m memory=384Mi; cpu=4 memory=768Mi",
        "-, -, 50m, -, cpu=50m memory=384Mi; cpu=50m memory=768Mi",
        "-, -, -, 512Mi, cpu=100m memory=384Mi; memory=512Mi",
        "-, -, -, 300Mi, cpu=100m memory=300Mi; memory=300Mi",
        "1, 1Gi, 2, 4Gi, cpu=1 memory=1Gi; cpu=2 memory=4Gi"
      })
  void fieldByField(
      @Nullable String cpu,
      @Nullable String memory,
      @Nullable String cpuMost,
      @Nullable String memoryMost,
      String expected) {
    PodSpec pod =
        PodSpec.of(new PodSpec.Resources(amounts(cpu, memory), amounts(cpuMost, memoryMost)));
    assertThat(told(ContainerResources.of(pod))).isEqualTo(expected);
  }

  private static PodSpec.@Nullable Amounts amounts(@Nullable String cpu, @Nullable String memory) {
    return cpu == null && memory == null
        ? null
        : PodSpecAmountsBuilder.builder().cpu(quantity(cpu)).memory(quantity(memory)).build();
  }

  private static @Nullable Quantity quantity(@Nullable String text) {
    return text == null ? null : new Quantity(text);
  }

  private static String told(ResourceRequirements resources) {
    return told(resources.getRequests()) + "; " + told(resources.getLimits());
  }

  private static String told(Map<String, Quantity> amounts) {
    return amounts.entrySet().stream()
        .sorted(Map.Entry.comparingByKey())
        .map(entry -> entry.getKey() + "=" + entry.getValue())
        .collect(Collectors.joining(" "));
  }
}
