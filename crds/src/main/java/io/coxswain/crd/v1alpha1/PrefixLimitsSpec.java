package io.coxswain.crd.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.coxswain.crd.v1alpha1.LimitsSpec.Mode;
import io.fabric8.crd.generator.annotation.SchemaFrom;
import io.fabric8.crdv2.generator.v1.SchemaCustomizer;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.Quantity;
import io.soabase.recordbuilder.core.RecordBuilder;
import org.jspecify.annotations.Nullable;

/// Limits on a key prefix, which apply to all clients together.
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
@SchemaCustomizer(value = ByteQuantity.class, input = "bytes")
@ValidationRule(value = "has(self.prefix)", message = Messages.PREFIX_LIMITS_PREFIX)
@RecordBuilder
public record PrefixLimitsSpec(
    @JsonPropertyDescription(
            "Name of this entry. Metrics and kubectl coxswain top show it as coxswain:prefix:NAME.")
        @Required
        @Size(min = 1, max = 40) @Pattern("^[a-z0-9]([-a-z0-9]*[a-z0-9])?$") String name,
    @JsonPropertyDescription(
            "The key prefix, such as /registry/events/. Required. Limited prefixes may be nested,"
                + " but not equal.")
        @Size(max = 1024) @Nullable String prefix,
    @JsonPropertyDescription(
            "Maximum size of the keys, values and uncompacted history under the prefix, such as"
                + " 200Mi. Default: unlimited.")
        @SchemaFrom(type = Quantity.class)
        @Nullable String bytes,
    @JsonPropertyDescription("Maximum number of keys under the prefix. Default: unlimited.") @Min(1) @Nullable Long keys,
    @JsonPropertyDescription(LimitsSpec.WEIGHT) @Min(1) @Max(1000) @Nullable Integer weight,
    @JsonPropertyDescription(LimitsSpec.MODE) @Default("Enforce") @Nullable Mode mode)
    implements PrefixLimitsSpecBuilder.With {
  /// Converts these limits to the type that holds a user's limits.
  public LimitsSpec asLimits() {
    return LimitsSpecBuilder.builder().bytes(bytes).keys(keys).weight(weight).mode(mode).build();
  }
}
