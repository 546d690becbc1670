package io.coxswain.crd.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.soabase.recordbuilder.core.RecordBuilder;
import org.jspecify.annotations.Nullable;

/// The retention policy for PVCs after a scale-down or the deletion of the cluster.
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
@RecordBuilder
public record RetentionSpec(
    @JsonPropertyDescription(
            "What happens to a member's PVC on scale-down. With Retain, delete the PVC yourself"
                + " before you scale up to that ordinal again.")
        @Default("Delete")
        @Nullable Policy whenScaled,
    @JsonPropertyDescription(
            "What happens to the PVCs and Secrets when the StoreCluster is deleted. With Retain,"
                + " applying the same manifest with storage.adoptExisting brings the cluster back.")
        @Default("Retain")
        @Nullable Policy whenDeleted)
    implements RetentionSpecBuilder.With {
  /// The defaults, used if `retention` is omitted. They match the schema's.
  static final RetentionSpec STANDARD = new RetentionSpec(null, null);

  /// Whether a PVC is retained or deleted.
  public enum Policy {
    @JsonProperty("Retain")
    RETAIN,
    @JsonProperty("Delete")
    DELETE
  }
}
