package io.coxswain.operator.controller;

import io.coxswain.crd.v1alpha1.StoreClusterStatus;
import io.coxswain.operator.assess.Sites;
import io.coxswain.operator.backup.Backups;
import io.coxswain.operator.backup.Restores;
import io.coxswain.operator.decision.Decision;
import io.coxswain.operator.view.AuxiliaryPod;
import io.coxswain.operator.view.ClusterView;
import io.coxswain.operator.view.PodView;
import io.coxswain.operator.view.VolumeView;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// For how long the passes over a cluster may go by Kubernetes' objects as they were read, if no watch tells of a change. The members are asked
/// each time.
final class Freshness {
  /// No watch covers ServiceAccounts, and the watch of PVCs is optional.
  private static final Duration AT_REST = Duration.ofMinutes(20);

  /// While only its members keep it waiting, it is looked at every second. A thousand clusters that start together would each have a
  /// dozen questions then, and keep the others from their turn.
  private static final Duration MEMBERS_AWAITED = Duration.ofSeconds(10);

  /// No watch covers Secrets either, and others renew those that certificates are copied from.
  private static final Duration WITH_SOURCES = Duration.ofMinutes(2);

  private Freshness() {}

  /// @param status what the pass over it has written
  static Duration of(ClusterView view, Decision decision, StoreClusterStatus status) {
    if (decision instanceof Decision.Act || Sites.turn(view).isPresent() || !isSettled(view)) {
      return Duration.ZERO;
    }
    Duration atRest = view.sources().secrets().isEmpty() ? AT_REST : WITH_SOURCES;
    return decision instanceof Decision.Rest && isReady(status) ? atRest : MEMBERS_AWAITED;
  }

  /// Whether all that may change unseen has come to its end: Events that tell why a pod is missing, the claims of volumes, NetworkPolicies, of which
  /// one that was deleted is to come back at once.
  private static boolean isSettled(ClusterView view) {
    return !view.spec().wantedNetworkPolicy().wanted()
        && areHelpersSettled(view)
        && view.statefulSet().filter(set -> set.replicas() == view.pods().size()).isPresent()
        && view.hindrances().isEmpty()
        && view.pods().values().stream().map(PodView::node).allMatch(Optional::isPresent)
        && view.volumes().values().stream().allMatch(Freshness::isSettled);
  }

  /// No watch covers their pods.
  private static boolean areHelpersSettled(ClusterView view) {
    return Restores.running(view).isEmpty()
        && view.helpers().of(AuxiliaryPod.RESTORE).findAny().isEmpty()
        && view.helpers().pods().stream().allMatch(helper -> helper.report().isPresent())
        && (view.spec().backup() == null
            || Backups.rest(view).isPresent()
            || Backups.report(view).isPresent());
  }

  private static boolean isSettled(VolumeView volume) {
    return volume.bound()
        && !volume.deleting()
        && volume.capacityBytes() >= volume.requestedBytes();
  }

  static boolean isReady(StoreClusterStatus status) {
    return Optional.ofNullable(status.conditions()).orElse(List.of()).stream()
        .anyMatch(found -> found.type().equals("Ready") && found.status().equals("True"));
  }
}
