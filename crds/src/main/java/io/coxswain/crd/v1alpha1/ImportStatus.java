package io.coxswain.crd.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;
import io.soabase.recordbuilder.core.RecordBuilder;
import org.jspecify.annotations.Nullable;

/// The progress of an import from etcd.
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
@RecordBuilder
public record ImportStatus(
    @JsonPropertyDescription(
            "Following: the cluster replicates from etcd and rejects client writes. Open: the"
                + " switchover is complete and the cluster accepts writes.")
        @Nullable Phase phase,
    @JsonPropertyDescription(
            "Number of revisions that the cluster is behind etcd. Absent if unknown.")
        @Nullable Long lagRevisions,
    @JsonPropertyDescription("Result of the switchover.") @Size(max = 1024) @Nullable String message)
    implements ImportStatusBuilder.With {
  /// The phase of an import.
  public enum Phase {
    @JsonProperty("Following")
    FOLLOWING,
    @JsonProperty("Open")
    OPEN
  }
}
