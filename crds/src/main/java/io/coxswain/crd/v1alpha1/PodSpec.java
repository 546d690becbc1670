package io.coxswain.crd.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.crdv2.generator.v1.SchemaCustomizer;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.EnvVarSource;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Toleration;
import io.fabric8.kubernetes.api.model.TopologySpreadConstraint;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The members' pods.
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
@SchemaCustomizer(value = AsInPods.class, input = "tolerations")
@SchemaCustomizer(value = AsInPods.class, input = "affinity")
@SchemaCustomizer(value = AsInPods.class, input = "topologySpreadConstraints")
@SchemaCustomizer(value = ListMap.class, input = "env by name")
public record PodSpec(
    @JsonPropertyDescription(
            "CPU and memory of the store container. What is left out is 100m and 384Mi requested,"
                + " and a limit of 768Mi, or more where more is requested.")
        @Nullable Resources resources,
    @JsonPropertyDescription("More labels. Those that the operator sets itself can't be changed.")
        @Nullable Map<String, String> labels,
    @JsonPropertyDescription(
            "More annotations. Those that the operator sets itself can't be changed.")
        @Nullable Map<String, String> annotations,
    @JsonPropertyDescription(
            "More environment variables of the store container, such as JAVA_TOOL_OPTIONS.")
        @Size(max = 100) @Nullable List<Variable> env,
    @JsonPropertyDescription("Labels that a node must have.")
        @Nullable Map<String, String> nodeSelector,
    @JsonPropertyDescription("Taints of nodes that the members bear, as in a pod.") @Size(max = 50) @Nullable List<Toleration> tolerations,
    @JsonPropertyDescription("Which nodes and neighbours the members want, as in a pod.")
        @Nullable Affinity affinity,
    @JsonPropertyDescription(
            "How the members are spread, as in a pod. Default: over zones and over nodes, as well"
                + " as possible. Without a labelSelector a constraint means the members of this"
                + " cluster.")
        @Size(max = 10) @Nullable List<TopologySpreadConstraint> topologySpreadConstraints,
    @JsonPropertyDescription("Which pods have to make room for the members.") @Size(max = 253) @Nullable String priorityClassName) {
  /// Pods that differ from the default in their resources alone.
  public static PodSpec of(@Nullable Resources resources) {
    return new PodSpec(resources, null, null, null, null, null, null, null, null);
  }

  /// With less, the kernel kills a member as soon as it is used: with 160Mi at the fourth value of 700 kB.
  public static final String MEMORY_LIMIT_MIN = "256Mi";

  /// An environment variable.
  @JsonIgnoreProperties(ignoreUnknown = true)
  @JsonInclude(JsonInclude.Include.NON_NULL)
  @ValidationRule(
      value =
          "self.name in ['ETCD_LOG_LEVEL', 'ETCD_METRICS'] || self.name != 'POD_NAME' &&"
              + " !self.name.startsWith('ETCD_')",
      message = Messages.RESERVED_VARIABLE)
  @SchemaCustomizer(value = AsInPods.class, input = "valueFrom")
  public record Variable(
      @JsonPropertyDescription("Its name.") @Required @Size(min = 1, max = 253) String name,
      @JsonPropertyDescription("Its value.") @Size(max = 32_768) @Nullable String value,
      @JsonPropertyDescription("Where its value stands instead, as in a pod.")
          @Nullable EnvVarSource valueFrom) {}

  /// Requests and limits of the store container.
  @JsonIgnoreProperties(ignoreUnknown = true)
  @JsonInclude(JsonInclude.Include.NON_NULL)
  @ValidationRule(
      value =
          "!has(self.requests) || !has(self.limits) || ("
              + "(!has(self.requests.cpu) || !has(self.limits.cpu)"
              + " || !(type(self.requests.cpu) == int || isQuantity(self.requests.cpu))"
              + " || !(type(self.limits.cpu) == int || isQuantity(self.limits.cpu))"
              + " || (type(self.requests.cpu) == int ? quantity('0').add(self.requests.cpu)"
              + " : quantity(self.requests.cpu)).compareTo("
              + "type(self.limits.cpu) == int ? quantity('0').add(self.limits.cpu)"
              + " : quantity(self.limits.cpu)) <= 0)"
              + " && (!has(self.requests.memory) || !has(self.limits.memory)"
              + " || !(type(self.requests.memory) == int || isQuantity(self.requests.memory))"
              + " || !(type(self.limits.memory) == int || isQuantity(self.limits.memory))"
              + " || (type(self.requests.memory) == int ? quantity('0').add(self.requests.memory)"
              + " : quantity(self.requests.memory)).compareTo("
              + "type(self.limits.memory) == int ? quantity('0').add(self.limits.memory)"
              + " : quantity(self.limits.memory)) <= 0))",
      message = Messages.REQUEST_ABOVE_LIMIT)
  @ValidationRule(
      value =
          "!has(self.limits) || !has(self.limits.memory)"
              + " || !(type(self.limits.memory) == int || isQuantity(self.limits.memory))"
              + " || !(type(self.limits.memory) == int ? quantity('0').add(self.limits.memory)"
              + " : quantity(self.limits.memory)).isLessThan(quantity('"
              + MEMORY_LIMIT_MIN
              + "'))",
      message = Messages.MEMORY_LIMIT_TOO_LOW)
  public record Resources(
      @JsonPropertyDescription("What the scheduler reserves.") @Nullable Amounts requests,
      @JsonPropertyDescription("What the container may use at most.") @Nullable Amounts limits) {}

  /// An amount of each resource.
  @JsonIgnoreProperties(ignoreUnknown = true)
  @JsonInclude(JsonInclude.Include.NON_NULL)
  @ValidationRule(
      value =
          "!has(self.cpu) || (type(self.cpu) == int ? self.cpu >= 0"
              + " : isQuantity(self.cpu) && !quantity(self.cpu).isLessThan(quantity('0')))",
      message = Messages.CPU)
  @ValidationRule(
      value =
          "!has(self.memory) || (type(self.memory) == int ? self.memory >= 0"
              + " : isQuantity(self.memory) && !quantity(self.memory).isLessThan(quantity('0')))",
      message = Messages.MEMORY)
  public record Amounts(
      @JsonPropertyDescription("Cores, such as 500m, '0.5' or 2.") @Nullable Quantity cpu,
      @JsonPropertyDescription("Bytes, such as 512Mi or 1.5Gi.") @Nullable Quantity memory) {}
}
