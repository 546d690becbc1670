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

/// Decides how long reconciles may reuse the last read of a cluster's Kubernetes objects, provided
/// that no watch reports a change. Members are polled in every reconcile regardless.
final class Freshness {
  /// The cache TTL of an idle cluster. It is finite because ServiceAccounts are not watched, and
  /// the watch of PVCs is optional.
  private static final Duration IDLE_TTL = Duration.ofMinutes(20);

  /// The cache TTL of a cluster that is waiting for its members. Such a cluster is reconciled every
  /// second, and a live read takes a dozen API requests. Without caching, a thousand clusters
  /// starting together would starve the rest.
  private static final Duration WAITING_TTL = Duration.ofSeconds(10);

  /// The cache TTL of an idle cluster with external certificates or passwords. It is short because
  /// they can change at any time, and Secrets are not watched.
  private static final Duration EXTERNAL_CERTIFICATES_TTL = Duration.ofMinutes(2);

  private Freshness() {}

  /// @param status the status that the reconcile produced
  static Duration cacheTtl(ClusterView view, Decision decision, StoreClusterStatus status) {
    if (decision instanceof Decision.Act
        || Sites.currentTurn(view).isPresent()
        || !isSettled(view)) {
      return Duration.ZERO;
    }
    Duration idleTtl = view.sources().secrets().isEmpty() ? IDLE_TTL : EXTERNAL_CERTIFICATES_TTL;
    return decision instanceof Decision.Converged && isReady(status) ? idleTtl : WAITING_TTL;
  }

  /// Whether the cluster's objects are unlikely to change without a watch event. Three kinds of
  /// change go unnoticed by the watches: new Events that explain a missing pod, PVC updates, and
  /// the deletion of a NetworkPolicy, which must be recreated promptly.
  private static boolean isSettled(ClusterView view) {
    return !view.spec().wantedNetworkPolicy().wanted()
        && areAuxiliaryPodsSettled(view)
        && view.statefulSet().filter(set -> set.replicas() == view.pods().size()).isPresent()
        && view.podBlockers().isEmpty()
        && view.pods().values().stream().map(PodView::node).allMatch(Optional::isPresent)
        && view.volumes().values().stream().allMatch(Freshness::isSettled);
  }

  /// Whether the backup, restore, import and replicator pods are expected to stay as they are. No
  /// watch reports changes to these pods.
  private static boolean areAuxiliaryPodsSettled(ClusterView view) {
    return Restores.runningRestore(view).isEmpty()
        && view.helpers().podsOfKind(AuxiliaryPod.RESTORE).findAny().isEmpty()
        && view.helpers().pods().stream().allMatch(helper -> helper.report().isPresent())
        && (view.spec().backup() == null
            || Backups.suspensionReason(view).isPresent()
            || Backups.agentReport(view).isPresent());
  }

  private static boolean isSettled(VolumeView volume) {
    return volume.isBound()
        && !volume.isDeleting()
        && volume.capacityBytes() >= volume.requestedBytes();
  }

  static boolean isReady(StoreClusterStatus status) {
    return Optional.ofNullable(status.conditions()).orElse(List.of()).stream()
        .anyMatch(found -> found.type().equals("Ready") && found.status().equals("True"));
  }
}
