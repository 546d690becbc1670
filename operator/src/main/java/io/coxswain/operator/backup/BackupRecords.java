package io.coxswain.operator.backup;

import com.google.protobuf.util.Timestamps;
import io.coxswain.api.backup.AgentReport;
import io.coxswain.api.backup.Manifest;
import io.coxswain.crd.v1alpha1.BackupSpec;
import io.coxswain.crd.v1alpha1.StoreBackupStatus;
import io.coxswain.crd.v1alpha1.StoreBackupStatus.Phase;
import io.coxswain.crd.v1alpha1.StoreBackupStatusSnapshotBuilder;
import io.coxswain.operator.view.BackupView;
import io.coxswain.operator.view.ClusterView;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// The changes that synchronize a cluster's StoreBackups with the contents of its backup storage.
///
/// @param request the UIDs of the StoreBackups to request from the agent
/// @param create the IDs of the scheduled snapshots that lack a StoreBackup, keyed by the name of
///     the StoreBackup to create
public record BackupRecords(
    List<String> request,
    Map<String, String> create,
    Map<BackupView, StoreBackupStatus> update,
    List<BackupView> delete) {

  /// @param problem why backups are not being taken, or empty if no reason is known
  public static BackupRecords of(ClusterView view, String problem) {
    BackupRecords changes =
        new BackupRecords(
            new ArrayList<>(), new TreeMap<>(), new LinkedHashMap<>(), new ArrayList<>());
    BackupSpec spec = view.spec().backup();
    if (spec == null || view.helpers().backups().isEmpty()) {
      return changes;
    }
    AgentReport report = Backups.agentReport(view).orElse(AgentReport.getDefaultInstance());
    report.getBackupsList().stream()
        .filter(snapshot -> snapshot.getRequest().isEmpty())
        .forEach(snapshot -> changes.create.put(backupName(view, snapshot), snapshot.getId()));
    for (BackupView backup : view.helpers().backups().get()) {
      changes.create.remove(backup.name());
      if (backup.cluster().equals(view.names())) {
        changes.collectChanges(backup, spec, report, problem);
      }
    }
    changes
        .update
        .entrySet()
        .removeIf(change -> change.getKey().status().equals(change.getValue()));
    return changes;
  }

  /// The StoreBackup name for a scheduled snapshot, such as `config-20261225-040000`.
  private static String backupName(ClusterView view, Manifest snapshot) {
    return view.names().name() + "-" + snapshot.getId().replace('T', '-').replaceFirst("\\..*", "");
  }

  private void collectChanges(
      BackupView backup, BackupSpec spec, AgentReport report, String problem) {
    Optional<Manifest> found =
        report.getBackupsList().stream()
            .filter(one ->
                one.getRequest().equals(backup.uid())
                    || backup.scheduledId().equals(Optional.of(one.getId())))
            .findFirst();
    StoreBackupStatus.Snapshot known = backup.status().snapshot();
    boolean gone =
        report.getListed()
            && (known == null
                || (known.location().equals(report.getLocation())
                    && report.getBackupsList().stream()
                        .map(Manifest::getId)
                        .noneMatch(known.id()::equals)));
    if (found.isPresent()) {
      if (backup.status().phase() != Phase.VERIFIED || known == null) {
        update.put(backup, verifiedStatus(found.get(), spec, report));
      }
    } else if (backup.scheduledId().isPresent()) {
      if (gone) {
        delete.add(backup);
      }
    } else if (backup.isPending()) {
      if (!report.getRequestsList().contains(backup.uid())) {
        request.add(backup.uid());
      }
      update.put(
          backup,
          new StoreBackupStatus(
              Phase.PENDING, problem.isEmpty() ? report.getProgress() : problem, null));
    } else if (gone && known != null) {
      update.put(
          backup,
          new StoreBackupStatus(
              Phase.EXPIRED,
              "the snapshot was deleted from the backup storage; see spec.backup.retention",
              known));
    }
  }

  private static StoreBackupStatus verifiedStatus(
      Manifest snapshot, BackupSpec spec, AgentReport report) {
    return new StoreBackupStatus(
        Phase.VERIFIED,
        null,
        StoreBackupStatusSnapshotBuilder.builder()
            .id(snapshot.getId())
            .clusterId(report.getClusterId())
            .location(report.getLocation())
            .storage(spec.storage())
            .takenAt(Timestamps.toString(snapshot.getTakenAt()))
            .revision(snapshot.getRevision())
            .sizeBytes(snapshot.getStoredBytes())
            .sha256(snapshot.getSha256())
            .build());
  }

  /// Whether any StoreBackup must be created, updated or deleted.
  public boolean hasWrites() {
    return !create.isEmpty() || !update.isEmpty() || !delete.isEmpty();
  }
}
