package io.coxswain.crd.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import org.jspecify.annotations.Nullable;

/// The data that a cluster begins with, or goes back to.
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
public record RestoreSpec(
    @JsonPropertyDescription("Default: the storage of spec.backup.") @Nullable From from,
    @JsonPropertyDescription("Default: the named backup, or else the newest moment.")
        @Nullable At at,
    @JsonPropertyDescription(
            "Added to the revision, and the past is marked compacted, so that no client sees a"
                + " revision twice. 0 keeps revisions and history. Default: 1000000000.")
        @Min(0) @Max(1e15) @Nullable Long bumpRevision) {
  /// Whose backups.
  @JsonIgnoreProperties(ignoreUnknown = true)
  @JsonInclude(JsonInclude.Include.NON_NULL)
  @ValidationRule(
      value = "!has(self.backup) || !(has(self.storage) || has(self.clusterId) || has(self.file))",
      message = Messages.RESTORE_FROM)
  public record From(
      @JsonPropertyDescription("A StoreBackup of this namespace.")
          @Size(max = 253) @Pattern(CertificateSourceSpec.OBJECT_NAME) @Nullable String backup,
      @JsonPropertyDescription("Instead: as in spec.backup of the cluster that wrote them.")
          @Nullable BackupStorageSpec storage,
      @JsonPropertyDescription(
              "Needed if the storage holds several clusters; status then lists them. Default in a"
                  + " StoreTask: the present one.")
          @Size(max = 16) @Pattern("^[0-9a-f]{1,16}$") @Nullable String clusterId,
      @JsonPropertyDescription("A file of etcdctl snapshot save in the storage, below its prefix.")
          @Size(max = 253) @Pattern(BackupStorageSpec.PATH) @Nullable String file) {}

  /// Which moment.
  @JsonIgnoreProperties(ignoreUnknown = true)
  @JsonInclude(JsonInclude.Include.NON_NULL)
  @ValidationRule(value = "has(self.time) != has(self.revision)", message = Messages.RESTORE_AT)
  public record At(
      @JsonPropertyDescription("Nothing that was written after it, such as 2026-12-25T04:00:00Z.")
          @Size(max = 40) @Pattern("^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9:.]{8,}(Z|[-+][0-9]{2}:[0-9]{2})$") @Nullable String time,
      @JsonPropertyDescription("Exactly this revision.") @Min(1) @Nullable Long revision) {}
}
