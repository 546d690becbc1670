package io.coxswain.operator.backup;

import io.coxswain.api.migration.ImportReport;
import io.coxswain.crd.v1alpha1.BackupStorageSpec;
import io.coxswain.crd.v1alpha1.BackupStorageSpecBuilder;
import io.coxswain.crd.v1alpha1.RestoreSpec;
import io.coxswain.crd.v1alpha1.RestoreSpecFromBuilder;
import io.coxswain.crd.v1alpha1.StandbySpec;
import io.coxswain.crd.v1alpha1.StoreBackupStatus;
import io.coxswain.crd.v1alpha1.StoreClusterSpec;
import io.coxswain.operator.view.AuxiliaryPod;
import io.coxswain.operator.view.BackupView;
import io.coxswain.operator.view.ClusterView;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/// Where a restore takes its data from.
public sealed interface RestoreSource {
  /// A source that a restore pod can read.
  sealed interface Found extends RestoreSource {
    /// The flags of the pod's command that choose what is restored.
    List<String> flags();
  }

  /// A backup storage, read by `coxswain-store backup restore`.
  record Stored(BackupStorageSpec storage, List<String> flags) implements Found {}

  /// The first member's own data directory, read by `coxswain-store rebuild`.
  record OwnData(List<String> flags) implements Found {}

  /// A new snapshot of the primary, saved by `coxswain-store standby seed`.
  record Primary(StandbySpec remote) implements Found {
    @Override
    public List<String> flags() {
      return List.of();
    }
  }

  /// The source is invalid, or does not exist yet.
  record Missing(String why) implements RestoreSource {}

  /// The objects that name the source could not be read. The restore neither proceeds nor fails.
  record Unknown(String why) implements RestoreSource {}

  /// Whether this source may be that history in the storage of `spec.backup`. A source that cannot be
  /// read counts as none.
  default boolean mayBeHistory(ClusterView view, String clusterId) {
    if (!(this instanceof Stored(BackupStorageSpec storage, List<String> flags))) {
      return false;
    }
    boolean chooses =
        flags.stream()
            .anyMatch(flag -> flag.startsWith("--cluster-id=") || flag.startsWith("--file="));
    return chooses
        ? flags.contains("--cluster-id=" + clusterId)
        : Optional.ofNullable(view.spec().backup())
            .filter(backup -> backup.storage().equals(storage))
            .isPresent();
  }

  /// @param kind the objects that could not be listed, in the plural
  static RestoreSource unknown(String kind) {
    return new Unknown(
        "the restore is waiting because the operator cannot list %s; see the operator's logs"
            .formatted(kind));
  }

  /// The source that the spec of a new cluster names.
  static RestoreSource ofBootstrap(ClusterView view) {
    StoreClusterSpec spec = view.spec();
    if (spec.startsAsStandby()) {
      return new Primary(Objects.requireNonNull(spec.standby()));
    }
    return spec.restore() == null ? ofImport(view) : of(view, spec.restore());
  }

  /// The snapshot on the importer's volume.
  private static RestoreSource ofImport(ClusterView view) {
    return Imports.importerReport(view)
            .filter(report -> report.getPhase() != ImportReport.Phase.STARTING)
            .isPresent()
        ? new Stored(
            BackupStorageSpecBuilder.builder()
                .claimName(AuxiliaryPod.IMPORT.objectName(view.names()))
                .build(),
            List.of("--file=snapshot.db", "--bump-revision=0"))
        : new Missing(Imports.describe(view));
  }

  static RestoreSource of(ClusterView view, RestoreSpec spec) {
    RestoreSpec.From from =
        Objects.requireNonNullElse(spec.from(), RestoreSpecFromBuilder.builder().build());
    Flags flags = new Flags().add("bump-revision", spec.bumpRevision());
    if (from.failedEntry() != null) {
      return ofFirstMember(view, spec, from.failedEntry(), flags);
    }
    RestoreSpec.At at = Objects.requireNonNullElse(spec.at(), new RestoreSpec.At(null, null));
    Optional<Instant> time = Optional.ofNullable(at.time()).flatMap(RestoreTime::parse);
    if (at.time() != null && time.isEmpty()) {
      return new Missing(
          "restore.at.time %s does not exist; give a date and time such as 2026-12-25T04:00:00Z"
              .formatted(at.time()));
    }
    if (time.filter(view.now()::isBefore).isPresent()) {
      return new Missing(
          "restore.at.time %s is in the future; check the time zone".formatted(at.time()));
    }
    flags.add("time", time.orElse(null)).add("revision", at.revision());
    if (from.backup() != null) {
      return ofBackup(view, from.backup(), flags);
    }
    flags.add("file", from.file());
    if (spec.mayStartEmpty()) {
      flags.add("cluster-name", view.names().nameInBackups());
    }
    if (from.storage() != null) {
      return new Stored(from.storage(), flags.add("cluster-id", from.clusterId()).list());
    }
    return view.spec().backup() == null
        ? new Missing("restore.from must name a backup or a storage because spec.backup is not set")
        : new Stored(
            view.spec().backup().storage(),
            flags
                .add(
                    "cluster-id",
                    from.clusterId() == null ? view.status().clusterId() : from.clusterId())
                .list());
  }

  private static RestoreSource ofFirstMember(
      ClusterView view, RestoreSpec spec, RestoreSpec.FailedEntry entry, Flags flags) {
    if (!view.hasFormed()) {
      return new Missing(
          "a new cluster has no data of its own; use restore.from.failedEntry in a StoreTask for"
              + " the cluster that failed");
    }
    return spec.at() != null
        ? new Missing("restore.from.failedEntry names the point to restore to; remove restore.at")
        : new OwnData(flags.add("before-index", entry.index()).add("term", entry.term()).list());
  }

  private static RestoreSource ofBackup(ClusterView view, String name, Flags flags) {
    if (view.helpers().backups().isEmpty()) {
      return unknown("StoreBackups");
    }
    return view.helpers().backups().get().stream()
        .filter(backup -> backup.name().equals(name))
        .map(BackupView::knownStatus)
        .filter(status -> status.phase() == StoreBackupStatus.Phase.VERIFIED)
        .findFirst()
        .map(StoreBackupStatus::snapshot)
        .<RestoreSource>map(found ->
            new Stored(
                found.storage(),
                flags.add("cluster-id", found.clusterId()).add("backup", found.id()).list()))
        .orElseGet(() ->
            new Missing(
                "there is no verified StoreBackup %s; see kubectl -n %s get storebackups"
                    .formatted(name, view.names().namespace())));
  }
}
