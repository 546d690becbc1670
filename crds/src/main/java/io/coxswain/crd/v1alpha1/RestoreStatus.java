package io.coxswain.crd.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;
import io.soabase.recordbuilder.core.RecordBuilder;
import org.jspecify.annotations.Nullable;

/// The status of the most recent restore. The operator records it before it starts the restore.
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
@RecordBuilder
public record RestoreStatus(
    @JsonPropertyDescription(
            "ID of the restore, used in the names of its pod and of its directories on the first"
                + " member's volume.")
        @Size(max = 32) @Pattern("^[0-9a-z]+$") String id,
    @JsonPropertyDescription(
            "UID of the StoreTask that requested the restore. Absent if spec.restore requested it.")
        @Size(max = 64) @Nullable String taskUid,
    @JsonPropertyDescription("When the restore started.") @Size(max = 32) String startedAt,
    @JsonPropertyDescription(
            "Running: all members are stopped. Succeeded: the members start from the restored data."
                + " Failed: they start from their previous data.")
        Phase phase,
    @JsonPropertyDescription("What was restored, or why the restore failed.") @Size(max = 1024) String message)
    implements RestoreStatusBuilder.With {
  /// The phase of a restore.
  public enum Phase {
    @JsonProperty("Running")
    RUNNING,
    @JsonProperty("Succeeded")
    SUCCEEDED,
    @JsonProperty("Failed")
    FAILED
  }

  /// Returns a copy with the final phase and message.
  public RestoreStatus ended(Phase last, String words) {
    return withPhase(last).withMessage(words.substring(0, Math.min(words.length(), 1024)));
  }
}
