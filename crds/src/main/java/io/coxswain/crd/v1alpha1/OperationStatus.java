package io.coxswain.crd.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;
import io.soabase.recordbuilder.core.RecordBuilder;
import org.jspecify.annotations.Nullable;

/// The operation in progress. The operator records it before its first side effect.
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
@RecordBuilder
public record OperationStatus(
    @JsonPropertyDescription("The kind of operation.") Type type,
    @JsonPropertyDescription("Name of the affected member's pod.") @Size(max = 64) String member,
    @JsonPropertyDescription("The current step.") @Size(max = 64) String step,
    @JsonPropertyDescription("When the operation started.") @Size(max = 32) String startedAt,
    @JsonPropertyDescription("Number of attempts at the current step.") int attempts,
    @JsonPropertyDescription(
            "The member and volume that this operation removes. It deletes no other volume.")
        @Nullable Leaving leaving,
    @JsonPropertyDescription("Earlier failed attempts to add this member.")
        @Nullable FailedJoins failedJoins)
    implements OperationStatusBuilder.With {

  /// A member that the operator removes, and its volume.
  @JsonIgnoreProperties(ignoreUnknown = true)
  @JsonInclude(JsonInclude.Include.NON_NULL)
  @RecordBuilder
  public record Leaving(
      @JsonPropertyDescription("ID of the member to remove.") @Size(max = 16) String memberId,
      @JsonPropertyDescription(
              "UID of the PersistentVolumeClaim to delete afterwards. Absent if the PVC is kept.")
          @Size(max = 64) @Nullable String volumeUid)
      implements OperationStatusLeavingBuilder.With {}

  /// The attempts to add a member that failed because it did not catch up before the join deadline.
  @JsonIgnoreProperties(ignoreUnknown = true)
  @JsonInclude(JsonInclude.Include.NON_NULL)
  @RecordBuilder
  public record FailedJoins(
      @JsonPropertyDescription("Number of failed attempts.") int count,
      @JsonPropertyDescription("When the next attempt starts.") @Size(max = 32) String retryAt,
      @JsonPropertyDescription("Why the member failed to join.") @Size(max = 512) String why)
      implements OperationStatusFailedJoinsBuilder.With {}

  /// The type of operation.
  public enum Type {
    @JsonProperty("AddMember")
    ADD_MEMBER,
    @JsonProperty("RemoveMember")
    REMOVE_MEMBER,
    @JsonProperty("ReplaceMember")
    REPLACE_MEMBER,
    /// A member replacement that a StoreTask requested.
    @JsonProperty("ReplaceOnRequest")
    REPLACE_ON_REQUEST,
    @JsonProperty("MigrateVolume")
    MIGRATE_VOLUME
  }
}
