package io.coxswain.operator.backup;

import io.coxswain.api.migration.ImportReport;
import io.coxswain.crd.v1alpha1.ImportStatus;
import io.coxswain.operator.view.AuxiliaryPod;
import io.coxswain.operator.view.ClusterView;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Derives the state of a cluster's import from etcd.
public final class Imports {
  private Imports() {}

  /// Whether the cluster imports from etcd and, according to its status, has not switched over yet.
  public static boolean isImporting(ClusterView view) {
    return view.spec().importFrom() != null && !hasSwitchedOver(view);
  }

  public static boolean hasSwitchedOver(ClusterView view) {
    return view.status().imported() != null
        && view.status().imported().phase() == ImportStatus.Phase.OPEN;
  }

  /// The importer's report, or empty if it does not respond.
  public static Optional<ImportReport> importerReport(ClusterView view) {
    return view.helpers()
        .activePod(AuxiliaryPod.IMPORT)
        .flatMap(found -> found.report(ImportReport.class));
  }

  /// Whether the importer is replicating and reports no problems.
  public static boolean isHealthy(ClusterView view) {
    return importerReport(view)
        .filter(report ->
            report.getPhase() == ImportReport.Phase.FOLLOWING && report.getProblemsCount() == 0)
        .isPresent();
  }

  /// Describes the state of the import. The text omits revisions, so that it does not change with
  /// every write.
  public static String describe(ClusterView view) {
    if (isHealthy(view)) {
      return "the cluster is replicating from etcd and rejects writes; to switch over, create a"
          + " StoreTask with finishImport: {}";
    }
    return "the import is not ready: "
        + importerReport(view)
            .map(report ->
                report.getProblemsCount() > 0
                    ? String.join("; ", report.getProblemsList())
                    : report.getPhase() == ImportReport.Phase.STARTING
                        ? "the importer is saving a snapshot of etcd"
                        : "the importer is waiting for the members")
            .orElseGet(() -> view.helpers().whyUnresponsive(AuxiliaryPod.IMPORT, view.names()));
  }

  public static @Nullable ImportStatus status(ClusterView view) {
    if (!isImporting(view)) {
      return view.status().imported();
    }
    ImportReport report = importerReport(view).orElse(ImportReport.getDefaultInstance());
    if (report.getPhase() == ImportReport.Phase.FINISHED) {
      return new ImportStatus(ImportStatus.Phase.OPEN, null, report.getLastSwitch().getMessage());
    }
    return new ImportStatus(
        ImportStatus.Phase.FOLLOWING,
        isHealthy(view)
            ? Math.max(0, report.getSourceRevision() - report.getTargetRevision())
            : null,
        null);
  }
}
