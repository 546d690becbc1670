package io.coxswain.crd.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;
import org.jspecify.annotations.Nullable;

/// One snapshot in a storage.
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
public record StoreBackupStatus(
    @JsonPropertyDescription(
            "Pending. Verified: it was read back, loaded, and compared with the cluster. Rejected:"
                + " none will be taken. Expired: it is no longer in the storage.")
        @Nullable Phase phase,
    @JsonPropertyDescription("What it waits for, or what to do.") @Size(max = 1024) @Nullable String message,
    @JsonPropertyDescription("Present once it is verified.") @Nullable Snapshot snapshot) {
  /// Where a backup is in its life.
  public enum Phase {
    @JsonProperty("Pending")
    PENDING,
    @JsonProperty("Verified")
    VERIFIED,
    @JsonProperty("Rejected")
    REJECTED,
    @JsonProperty("Expired")
    EXPIRED
  }

  /// All that a restore needs, also when the cluster is gone.
  @JsonIgnoreProperties(ignoreUnknown = true)
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Snapshot(
      @JsonPropertyDescription("Its name in the storage.") @Size(max = 32) String id,
      @JsonPropertyDescription("The cluster that it is of.") @Size(max = 16) String clusterId,
      @JsonPropertyDescription("That cluster's directory.") @Size(max = 512) String location,
      @JsonPropertyDescription("As spec.backup had it.") BackupStorageSpec storage,
      @JsonPropertyDescription("Nothing in it is younger.") @Size(max = 32) @Nullable String takenAt,
      @JsonPropertyDescription("Of the store.") long revision,
      @JsonPropertyDescription("As it is stored.") long sizeBytes,
      @JsonPropertyDescription("Of the snapshot file.") @Size(max = 64) @Nullable String sha256) {}
}
