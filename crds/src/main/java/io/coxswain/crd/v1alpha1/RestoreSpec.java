package io.coxswain.crd.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.soabase.recordbuilder.core.RecordBuilder;
import org.jspecify.annotations.Nullable;

/// The data to bootstrap a cluster from, or to restore it to.
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
@ValidationRule(
    value = "!has(self.ifAvailable) || !self.ifAvailable || !(has(self.from) || has(self.at))",
    message = Messages.RESTORE_IF_AVAILABLE)
@RecordBuilder
public record RestoreSpec(
    @JsonPropertyDescription("The backups to restore from. Default: the storage in spec.backup.")
        @Nullable From from,
    @JsonPropertyDescription(
            "The point in time to restore to. Default: the named backup, or else the latest"
                + " restorable time.")
        @Nullable At at,
    @JsonPropertyDescription(
            "Amount to add to the restored revision. Earlier revisions are marked compacted, so"
                + " that no client sees a revision twice. 0 keeps revisions and history. Default:"
                + " 1000000000.")
        @Min(0) @Max(1e15) @Nullable Long bumpRevision,
    @JsonPropertyDescription(
            "Whether to restore the backup's users, passwords, roles and authentication setting,"
                + " including access that was revoked since. The operator then applies spec.auth."
                + " Default: false, which keeps those of the running cluster, or revokes all roles"
                + " if no cluster runs.")
        @Nullable Boolean usersFromBackup,
    @JsonPropertyDescription(
            "Starts a new cluster empty if spec.backup's storage has no backup of this namespace"
                + " and name, and restores the latest one otherwise. The cluster waits if the"
                + " storage cannot be read, has several such histories, or is still being written"
                + " to. A StoreTask always restores. Default: false.")
        @Nullable Boolean ifAvailable)
    implements RestoreSpecBuilder.With {

  /// The value of `ifAvailable`.
  public boolean mayStartEmpty() {
    return Boolean.TRUE.equals(ifAvailable);
  }

  /// The source of a restore.
  @JsonIgnoreProperties(ignoreUnknown = true)
  @JsonInclude(JsonInclude.Include.NON_NULL)
  @ValidationRule(
      value = "!has(self.backup) || !(has(self.storage) || has(self.clusterId) || has(self.file))",
      message = Messages.RESTORE_FROM)
  @ValidationRule(
      value =
          "!has(self.failedEntry) || !(has(self.backup) || has(self.storage) || has(self.clusterId)"
              + " || has(self.file))",
      message = Messages.RESTORE_FAILED_ENTRY)
  @RecordBuilder
  public record From(
      @JsonPropertyDescription("Name of a StoreBackup in this namespace.")
          @Size(max = 253) @Pattern(CertificateSourceSpec.OBJECT_NAME) @Nullable String backup,
      @JsonPropertyDescription(
              "The backup storage, as in spec.backup.storage of the source cluster. Cannot be"
                  + " combined with backup.")
          @Nullable BackupStorageSpec storage,
      @JsonPropertyDescription(
              "ID of the source cluster. Required if the storage holds backups of several clusters;"
                  + " the status then lists them. If the ID has several histories, append the"
                  + " number of one, such as .2. Default in a StoreTask: the current cluster's ID.")
          @Size(max = 23) @Pattern("^[0-9a-f]{1,16}([.][1-9][0-9]{0,5})?$") @Nullable String clusterId,
      @JsonPropertyDescription(
              "Path of a file written by etcdctl snapshot save, relative to the storage prefix.")
          @Size(max = 253) @Pattern(BackupStorageSpec.PATH) @Nullable String file,
      @JsonPropertyDescription(
              "Restores the first member's own data, up to the Raft log entry at which the members"
                  + " exit with APPLY_FAILED. Needs no backup. Only in a StoreTask.")
          @Nullable FailedEntry failedEntry)
      implements RestoreSpecFromBuilder.With {}

  /// A Raft log entry that cannot be applied.
  @JsonIgnoreProperties(ignoreUnknown = true)
  @RecordBuilder
  public record FailedEntry(
      @JsonPropertyDescription("Index of the entry. It and all later entries are discarded.")
          @Required
          @Min(1) long index,
      @JsonPropertyDescription("Term of the entry.") @Required @Min(1) long term)
      implements RestoreSpecFailedEntryBuilder.With {}

  /// The time or revision to restore.
  @JsonIgnoreProperties(ignoreUnknown = true)
  @JsonInclude(JsonInclude.Include.NON_NULL)
  @ValidationRule(value = "has(self.time) != has(self.revision)", message = Messages.RESTORE_AT)
  @ValidationRule(
      value =
          "!has(self.time) || self.time.matches('^[0-9]{4}-[0-9]{2}-[0-9]{2}[Tt ][0-9:.]{5,}"
              + " ?([Zz]|UTC|[-+][0-9]{2}(:?[0-9]{2})?)$')",
      message = Messages.RESTORE_TIME)
  @RecordBuilder
  public record At(
      @JsonPropertyDescription(
              "Restores the writes made up to this time, such as 2026-12-25T04:00:00Z.")
          @Size(max = 40) @Nullable String time,
      @JsonPropertyDescription("Restores exactly this revision.") @Min(1) @Nullable Long revision)
      implements RestoreSpecAtBuilder.With {}
}
