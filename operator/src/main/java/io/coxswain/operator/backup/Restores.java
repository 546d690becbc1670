package io.coxswain.operator.backup;

import io.coxswain.api.backup.AgentReport;
import io.coxswain.crd.v1alpha1.RecoveryStatus;
import io.coxswain.crd.v1alpha1.RestoreStatus;
import io.coxswain.crd.v1alpha1.RestoreStatus.Phase;
import io.coxswain.crd.v1alpha1.RestoreStatusBuilder;
import io.coxswain.crd.v1alpha1.StoreClusterSpec;
import io.coxswain.operator.assess.BootstrapSpecFingerprints;
import io.coxswain.operator.view.AuxiliaryPod;
import io.coxswain.operator.view.AuxiliaryView.AuxiliaryPodView;
import io.coxswain.operator.view.ClusterView;
import io.coxswain.operator.view.Fingerprint;
import io.coxswain.operator.view.PodView;
import io.coxswain.operator.view.VolumeView;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/// Derives the state of a cluster's restore. A restore pod stages the data on the first member's
/// volume. That member then starts as a single-member cluster, and the others join normally.
public final class Restores {
  private static final int ID_LETTERS = 10;
  private static final int COPY_PREFIX_LETTERS = 6;

  private Restores() {}

  public static Optional<RestoreStatus> runningRestore(ClusterView view) {
    return restoreInPhase(view, Phase.RUNNING);
  }

  private static Optional<RestoreStatus> restoreInPhase(ClusterView view, Phase phase) {
    return Optional.ofNullable(view.status().restore()).filter(restore -> restore.phase() == phase);
  }

  /// The successfully staged restore that the first member must start from. It is empty once the
  /// restored cluster has been seen serving.
  public static Optional<RestoreStatus> restoreAwaitingActivation(ClusterView view) {
    return restoreInPhase(view, Phase.SUCCEEDED)
        .filter(restore ->
            !view.bootstrapped()
                || view.status()
                    .openRecovery()
                    .filter(recovery -> isRestoreRecovery(view, recovery))
                    .isPresent());
  }

  /// Whether this recovery was started by the last restore, and not by quorum loss.
  public static boolean isRestoreRecovery(ClusterView view, RecoveryStatus recovery) {
    return restoreInPhase(view, Phase.SUCCEEDED)
        .filter(restore -> restore.startedAt().equals(recovery.startedAt()))
        .isPresent();
  }

  /// The ID of the restore that the bootstrap waits for; empty if there is none. The ID is derived
  /// from the spec, so correcting the spec starts a new restore.
  public static Optional<String> bootstrapRestoreId(ClusterView view) {
    boolean waits =
        bootstrapsWithData(view)
            && !view.hasFormed()
            && view.pods().values().stream().noneMatch(PodView::ready)
            && restoreInPhase(view, Phase.SUCCEEDED).isEmpty();
    return waits ? Optional.of(specRestoreId(view)) : Optional.empty();
  }

  /// Whether the first member must start from a backup, from etcd or from a primary.
  public static boolean bootstrapsWithData(ClusterView view) {
    return view.spec().bringsData() && !BackupSearch.hasChosenEmptyStart(view);
  }

  /// Whether a restore has succeeded, or that of the current spec is running.
  static boolean hasBegunBootstrapRestore(ClusterView view) {
    return restoreInPhase(view, Phase.SUCCEEDED).isPresent()
        || runningRestore(view).filter(found -> found.id().equals(specRestoreId(view))).isPresent();
  }

  private static String specRestoreId(ClusterView view) {
    StoreClusterSpec spec = view.spec();
    return deriveRestoreId(
        Arrays.asList(
            view.uid(),
            spec.startsAsStandby() ? spec.standby() : spec.restore(),
            spec.backup(),
            RestoredUsers.defaultFlag(view),
            BootstrapSpecFingerprints.fingerprint(spec)));
  }

  /// The ID of the restore that makes a new cluster of copied volumes. Its first letters identify
  /// the StoreCluster. The others depend on the spec, so that correcting the spec starts it again.
  public static String copyRestoreId(ClusterView view) {
    return copyRestorePrefix(view)
        + BootstrapSpecFingerprints.fingerprint(view.spec())
            .substring(COPY_PREFIX_LETTERS, ID_LETTERS);
  }

  private static String copyRestorePrefix(ClusterView view) {
    return deriveRestoreId(List.of("copy", view.uid())).substring(0, COPY_PREFIX_LETTERS);
  }

  /// Whether a new cluster has been staged from copied volumes.
  public static boolean hasReplacedCopy(ClusterView view) {
    return restoreInPhase(view, Phase.SUCCEEDED)
        .filter(restore -> restore.id().startsWith(copyRestorePrefix(view)))
        .isPresent();
  }

  /// The first status of a restore that the spec asks for.
  public static RestoreStatus begin(ClusterView view, String id) {
    return RestoreStatusBuilder.builder()
        .id(id)
        .startedAt(view.now().truncatedTo(ChronoUnit.SECONDS).toString())
        .phase(Phase.RUNNING)
        .message("")
        .build();
  }

  /// Derives the ID of a restore from its StoreTask or spec.
  public static String deriveRestoreId(Object cause) {
    return Fingerprint.of(cause).substring(0, ID_LETTERS);
  }

  /// The source of a restore. It is empty only if the restore is known to be cancelled, because its
  /// StoreTask is gone or the spec has changed.
  public static Optional<RestoreSource> source(ClusterView view, RestoreStatus restore) {
    if (restore.taskUid() != null) {
      if (view.tasks().isEmpty()) {
        return Optional.of(RestoreSource.unknown("StoreTasks"));
      }
      return view.tasks().get().stream()
          .filter(task -> task.uid().equals(restore.taskUid()))
          .findFirst()
          .map(task -> task.spec().restore())
          .map(spec -> RestoreSource.of(view, spec));
    }
    if (restore.id().equals(copyRestoreId(view))) {
      return Optional.of(new RestoreSource.OwnData(List.of()));
    }
    return bootstrapRestoreId(view)
        .filter(restore.id()::equals)
        .map(_ -> RestoreSource.ofBootstrap(view));
  }

  public static String podName(ClusterView view, String id) {
    return AuxiliaryPod.RESTORE.objectName(view.names()) + "-" + id;
  }

  /// The first member's PVC; empty if there is none.
  public static Optional<VolumeView> firstMemberVolume(ClusterView view) {
    return Optional.ofNullable(view.volumes().get(view.names().volume(view.names().pod(0))));
  }

  /// The progress of a restore pod, or the reason why it is not running.
  public static String describeProgress(AuxiliaryPodView pod) {
    return pod.pod().name()
        + ": "
        + pod.report(AgentReport.class)
            .map(AgentReport::getProgress)
            .orElse(pod.pod().running() || pod.message().isEmpty() ? "starting" : pod.message());
  }
}
