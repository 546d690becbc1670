package io.coxswain.operator.backup;

import io.coxswain.api.backup.AgentReport;
import io.coxswain.api.backup.SearchResult;
import io.coxswain.crd.v1alpha1.RestoreSpec;
import io.coxswain.crd.v1alpha1.StoreClusterSpec;
import io.coxswain.operator.view.AuxiliaryPod;
import io.coxswain.operator.view.ClusterView;
import java.util.Optional;

/// Derives the state of the search for earlier backups, which precedes the bootstrap of a cluster
/// with `spec.backup`. It runs in the backup agent's Deployment.
///
/// No result is stored. The search ends when the restore is recorded or the StatefulSet exists, and
/// starts again if a corrected spec restarts the bootstrap.
public final class BackupSearch {
  private BackupSearch() {}

  /// Whether the bootstrap waits for the search.
  public static boolean isNeeded(ClusterView view) {
    StoreClusterSpec spec = view.spec();
    if (spec.backup() == null || spec.startsAsStandby() || spec.joinsSites()) {
      return false;
    }
    // Without `from`, a restore takes the only history in the storage, and fails if there are more.
    boolean takesOnlyHistory = spec.restore() != null && spec.restore().from() == null;
    return view.isUnstarted()
        && !Restores.hasBegunBootstrapRestore(view)
        && (choosesSource(view) || !(takesOnlyHistory || view.annotations().startsAnyway()));
  }

  /// Whether the result decides between a restore and an empty start.
  public static boolean choosesSource(ClusterView view) {
    return view.spec().backup() != null
        && Optional.ofNullable(view.spec().restore())
            .filter(RestoreSpec::mayStartEmpty)
            .isPresent();
  }

  /// Whether `restore.ifAvailable` has led to a bootstrap without a restore.
  static boolean hasChosenEmptyStart(ClusterView view) {
    return choosesSource(view)
        && !Restores.hasBegunBootstrapRestore(view)
        && (!view.isUnstarted()
            || result(view).filter(found -> found.getHistoriesCount() == 0).isPresent());
  }

  /// The revision of the searching pod, which no backup agent has.
  public static String podRevision(ClusterView view) {
    return "search-" + Backups.configFingerprint(view);
  }

  /// The report of the pod that searches the storage of the current spec; empty if none responds.
  public static Optional<AgentReport> report(ClusterView view) {
    return view.helpers()
        .activePod(AuxiliaryPod.BACKUP)
        .filter(found -> found.pod().template().revision().equals(podRevision(view)))
        .flatMap(found -> found.report(AgentReport.class));
  }

  /// Empty until the search has succeeded.
  public static Optional<SearchResult> result(ClusterView view) {
    return report(view).filter(AgentReport::hasSearch).map(AgentReport::getSearch);
  }
}
