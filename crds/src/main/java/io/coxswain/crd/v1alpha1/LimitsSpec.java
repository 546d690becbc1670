package io.coxswain.crd.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.crd.generator.annotation.SchemaFrom;
import io.fabric8.crdv2.generator.v1.SchemaCustomizer;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.kubernetes.api.model.Quantity;
import io.soabase.recordbuilder.core.RecordBuilder;
import org.jspecify.annotations.Nullable;

/// The resource limits of one user. An absent limit is unlimited.
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
@SchemaCustomizer(value = ByteQuantity.class, input = "bytes")
@RecordBuilder
public record LimitsSpec(
    @JsonPropertyDescription(
            "Maximum size of the keys, values and uncompacted history under the prefixes that the"
                + " user may write, such as 200Mi. Default: unlimited.")
        @SchemaFrom(type = Quantity.class)
        @Nullable String bytes,
    @JsonPropertyDescription(
            "Maximum number of keys under the prefixes that the user may write. Default:"
                + " unlimited.")
        @Min(1) @Nullable Long keys,
    @JsonPropertyDescription("Maximum number of the user's leases. Default: unlimited.") @Min(1) @Nullable Long leases,
    @JsonPropertyDescription(
            "Maximum number of the user's watchers on each member. Default: unlimited.")
        @Min(1) @Nullable Long watchers,
    @JsonPropertyDescription(LimitsSpec.WEIGHT) @Min(1) @Max(1000) @Nullable Integer weight,
    @JsonPropertyDescription(LimitsSpec.MODE) @Default("Enforce") @Nullable Mode mode)
    implements LimitsSpecBuilder.With {
  static final String WEIGHT =
      "Share of a busy member's capacity, relative to other tenants, users and connections."
          + " Default: 1.";
  static final String MODE =
      "Enforce rejects requests that exceed a limit. Observe accepts them, ignores the weight and"
          + " only reports the usage.";

  /// Whether a request that exceeds a limit is rejected.
  public enum Mode {
    @JsonProperty("Enforce")
    ENFORCE,
    @JsonProperty("Observe")
    OBSERVE
  }
}
