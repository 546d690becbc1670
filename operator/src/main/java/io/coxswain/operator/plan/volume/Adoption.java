package io.coxswain.operator.plan.volume;

import io.coxswain.operator.assess.Encryption;
import io.coxswain.operator.assess.membership.LastKnownList;
import io.coxswain.operator.decision.Decision;
import io.coxswain.operator.decision.Step;
import io.coxswain.operator.event.Reason;
import io.coxswain.operator.view.ClusterNames;
import io.coxswain.operator.view.ClusterView;
import io.coxswain.operator.view.VolumeView;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Adopts the PVCs left by an earlier StoreCluster of the same name. If the user allows it, the
/// members start from them as after a restart, with their data, IDs and member list. No new cluster
/// is bootstrapped, and no data is changed.
public final class Adoption {
  private static final Duration RECHECK = Duration.ofSeconds(2);

  private Adoption() {}

  /// The next decision about leftover PVCs, which must be handled before any member starts; empty
  /// if there are none.
  public static Optional<Decision> planNextStep(ClusterView view) {
    return checkForeignVolumes(view).or(() -> checkTlsKept(view)).or(() -> adopt(view));
  }

  /// Blocks on another program's PVC, because the StatefulSet would mount any PVC with the right
  /// name.
  private static Optional<Decision> checkForeignVolumes(ClusterView view) {
    int genesis =
        view.names()
            .replicasToInclude(Objects.requireNonNullElse(view.status().genesis(), List.of()));
    int needed =
        view.bootstrapped()
            ? LastKnownList.replicasNeeded(view)
            : Math.max(genesis, Math.max(replicasNeeded(view), view.spec().wantedReplicas()));
    return view.volumes().values().stream()
        .filter(volume -> volume.foreign() && view.names().pods(needed).contains(volume.pod()))
        .findFirst()
        .map(volume -> blockedByForeignPvc(view, volume));
  }

  /// Returns a blocked decision for another program's PVC. The message must not suggest deleting
  /// that PVC.
  public static Decision blockedByForeignPvc(ClusterView view, VolumeView volume) {
    return new Decision.Blocked(
        Reason.NAME_TAKEN,
        "%s needs the PVC name %s, but that PVC lacks the label %s and may hold another program's data; the operator leaves it alone. Use another cluster name or namespace. If you created the PVC for this cluster, run: kubectl -n %s label pvc %s %s=%s"
            .formatted(
                volume.pod(),
                volume.name(),
                ClusterNames.CLUSTER_LABEL,
                view.names().namespace(),
                volume.name(),
                ClusterNames.CLUSTER_LABEL,
                view.names().name()));
  }

  /// Blocks the adoption of a TLS cluster's data without `spec.tls`. The members would serve it in
  /// plaintext, and could not reach each other.
  private static Optional<Decision> checkTlsKept(ClusterView view) {
    boolean stopped = !view.bootstrapped() && view.pods().isEmpty() && view.statefulSet().isEmpty();
    return Encryption.recordedTransport(view)
        .filter(before ->
            before.acceptsTls()
                && view.spec().tls() == null
                && stopped
                && view.spec().storage().adopts())
        .map(_ ->
            blockedDecision(
                "the PVCs hold the data of a cluster with TLS, and spec.tls is not set; delete this"
                    + " StoreCluster and apply it again with spec.tls"));
  }

  private static Stream<VolumeView> coxswainVolumes(ClusterView view) {
    return view.volumes().values().stream().filter(volume -> !volume.foreign());
  }

  private static Optional<Decision> adopt(ClusterView view) {
    List<VolumeView> left = coxswainVolumes(view).filter(volume -> !view.owns(volume)).toList();
    if (left.isEmpty()) {
      return Optional.empty();
    }
    // Do not wait for a Terminating PVC that a pod uses: it stays as long as that member runs.
    Optional<VolumeView> terminating =
        left.stream()
            .filter(volume -> volume.isDeleting() && !view.pods().containsKey(volume.pod()))
            .findFirst();
    if (terminating.isPresent()) {
      return Optional.of(
          new Decision.Wait(
              Reason.BOOTSTRAPPING,
              "waiting for PVC %s of an earlier StoreCluster to be deleted"
                  .formatted(terminating.get().name()),
              RECHECK));
    }
    boolean empty = left.stream().noneMatch(VolumeView::mayHoldData);
    if (!empty && !view.spec().storage().adopts()) {
      return Optional.of(blockedDecision(adoptOrDiscardMessage(view, left)));
    }
    if (clusterIdCount(view) > 1) {
      return Optional.of(blockedDecision(mixedClustersMessage(view)));
    }
    return Optional.of(
        new Decision.Act(
            new Step.AdoptVolume(left.getFirst()),
            Reason.BOOTSTRAPPING,
            "adopting PVC %s of an earlier StoreCluster%s"
                .formatted(left.getFirst().name(), empty ? "" : lostSecretsWarning(view))));
  }

  /// A warning to append if the data of a TLS cluster has outlived its Secrets; otherwise empty.
  private static String lostSecretsWarning(ClusterView view) {
    boolean lost =
        view.spec().tls() != null
            && Encryption.recordedTransport(view).filter(before -> !before.acceptsTls()).isEmpty()
            && view.secrets().isEmpty()
            && view.unreadable().isEmpty();
    return lost
        ? " (the earlier cluster's Secrets are gone, so clients will need the new CA and passwords)"
        : "";
  }

  /// The number of pods that the earlier cluster needs; 0 if there was none.
  public static int replicasNeeded(ClusterView view) {
    return view.names()
        .replicasToInclude(
            coxswainVolumes(view).filter(VolumeView::mayHoldData).map(VolumeView::pod).toList());
  }

  private static long clusterIdCount(ClusterView view) {
    return view.volumes().values().stream()
        .flatMap(volume -> volume.clusterId().stream())
        .distinct()
        .count();
  }

  private static Decision blockedDecision(String message) {
    return new Decision.Blocked(Reason.FOREIGN_VOLUME, message);
  }

  private static String adoptOrDiscardMessage(ClusterView view, List<VolumeView> left) {
    String names = left.stream().map(VolumeView::name).collect(Collectors.joining(" "));
    return "an earlier StoreCluster with the same name left data in the PVCs %s%s. To start from that data, run: %s. To discard it, run: kubectl -n %s delete pvc %s"
        .formatted(
            names,
            lostSecretsWarning(view),
            kubectlAdoptCommand(view),
            view.names().namespace(),
            names);
  }

  /// The command that adopts the objects of an earlier StoreCluster.
  public static String kubectlAdoptCommand(ClusterView view) {
    return "kubectl -n %s patch stc %s --type=merge --patch='{\"spec\":{\"storage\":{\"adoptExisting\":true}}}'"
        .formatted(view.names().namespace(), view.names().name());
  }

  private static String mixedClustersMessage(ClusterView view) {
    return "the PVCs hold data of different clusters: %s. Delete the PVCs that you do not need"
        .formatted(
            view.volumes().values().stream()
                .filter(volume -> volume.clusterId().isPresent())
                .map(volume ->
                    "%s of cluster %s".formatted(volume.name(), volume.clusterId().orElseThrow()))
                .collect(Collectors.joining(", ")));
  }
}
