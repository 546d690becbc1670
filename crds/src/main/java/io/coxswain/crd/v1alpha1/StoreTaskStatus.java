package io.coxswain.crd.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.crdv2.generator.v1.SchemaCustomizer;
import io.fabric8.generator.annotation.Size;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// How far a task is. `begun` is written before the operator acts on it.
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
@SchemaCustomizer(value = ListMap.class, input = "conditions by type")
public record StoreTaskStatus(
    @JsonPropertyDescription("The metadata.generation that this status speaks of.")
        @Nullable Long observedGeneration,
    @JsonPropertyDescription("What is asked for, in a few words.") @Size(max = 640) @Nullable String act,
    @JsonPropertyDescription(
            "Waiting: nothing was done yet. Running: it was begun. Succeeded. Rejected: nothing was"
                + " done, and nothing will be. Failed: it was begun and not brought to its end.")
        @Nullable Phase phase,
    @JsonPropertyDescription("What came of it, what it waits for, or what to do instead.")
        @Size(max = 1024) @Nullable String message,
    @JsonPropertyDescription("What was so when it began: so it is told what is done already.")
        @Nullable Begun begun,
    @JsonPropertyDescription("When it was over.") @Size(max = 32) @Nullable String endedAt,
    @JsonPropertyDescription("Finished and Succeeded, for kubectl wait.") @Size(max = 4) @Nullable List<Condition> conditions) {
  /// Nothing was written yet.
  public static final StoreTaskStatus UNWRITTEN =
      new StoreTaskStatus(null, null, null, null, null, null, null);

  /// What a task needs to know of the time before it.
  @JsonIgnoreProperties(ignoreUnknown = true)
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Begun(
      @JsonPropertyDescription("When it began.") @Size(max = 32) String at,
      @JsonPropertyDescription(
              "The id of the member that it is about; for a restore, of the cluster.")
          @Size(max = 16) @Nullable String memberId,
      @JsonPropertyDescription("The Raft term in which the lead was to move.") @Nullable Long term,
      @JsonPropertyDescription("The pods that are to be made anew, each with its UID.")
          @Nullable Map<String, String> pods) {}

  /// Where a task is in its life.
  public enum Phase {
    @JsonProperty("Waiting")
    WAITING,
    @JsonProperty("Running")
    RUNNING,
    @JsonProperty("Succeeded")
    SUCCEEDED,
    @JsonProperty("Rejected")
    REJECTED,
    @JsonProperty("Failed")
    FAILED;

    /// Whether nothing follows.
    public boolean isLast() {
      return this == SUCCEEDED || this == REJECTED || this == FAILED;
    }
  }
}
