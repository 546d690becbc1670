package io.coxswain.operator.resource;

import io.coxswain.operator.assess.PlanSettings;
import io.coxswain.operator.assess.SiteBudget;
import io.coxswain.operator.assess.Sites;
import io.coxswain.operator.assess.membership.LastKnownList;
import io.coxswain.operator.assess.volume.LostData;
import io.coxswain.operator.assess.volume.RecreatedVolumes;
import io.coxswain.operator.backup.Restores;
import io.coxswain.operator.storeclient.MemberId;
import io.coxswain.operator.storeclient.MemberReport;
import io.coxswain.operator.view.CertificatePlane;
import io.coxswain.operator.view.CertificateSources;
import io.coxswain.operator.view.ClusterView;
import io.coxswain.operator.view.Fingerprint;
import io.coxswain.operator.view.LeaderView;
import io.coxswain.operator.view.ObjectView;
import io.coxswain.operator.view.RetainedSecret;
import io.coxswain.operator.view.RetainedStatus;
import io.coxswain.operator.view.VolumeSettings;
import io.coxswain.operator.view.VolumeView;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/// The writes that bring a cluster's objects, except the StatefulSet, to their desired state. They
/// are idempotent, run in every reconcile, and do not count as a step.
///
/// @param apply objects that are missing, differ from the last applied content, or were modified
///     since
/// @param delete objects that should not exist
/// @param marks PVCs whose member annotations or owner reference must be updated
/// @param outdatedVolumes PVCs that lack the current [VolumeSettings]
public record DesiredObjects(
    List<HasMetadata> apply,
    List<ObjectView> delete,
    List<VolumeMark> marks,
    List<VolumeView> outdatedVolumes) {
  private static final DesiredObjects NONE =
      new DesiredObjects(List.of(), List.of(), List.of(), List.of());

  public boolean isEmpty() {
    return apply.isEmpty() && delete.isEmpty() && marks.isEmpty() && outdatedVolumes.isEmpty();
  }

  /// Computes the writes for a view. There are no writes until the status records the initial
  /// members. While the cluster is paused or has an unaccepted cluster ID, only the retention of
  /// PVCs and Secrets is updated. Objects derived from the spec are left unchanged while it is
  /// invalid.
  public static DesiredObjects of(ClusterView view, PlanSettings settings) {
    List<String> genesis = view.status().genesis();
    if (genesis == null || genesis.isEmpty()) {
      return NONE;
    }
    if (view.specFields().hasPrunedFields()) {
      // Write only the peer Service, whose annotation records the pruned fields. This is safe,
      // because the rest of that Service does not depend on the spec.
      return new DesiredObjects(
          objectsToApply(view, List.of(Services.peerService(view))),
          List.of(),
          List.of(),
          List.of());
    }
    if (view.spec().changesStopped() || view.unexpectedClusterId().isPresent()) {
      return view.specProblems().isEmpty() ? retentionUpdates(view) : NONE;
    }
    List<HasMetadata> wanted = new ArrayList<>();
    wanted.add(ServiceAccounts.forMembers(view, settings));
    wanted.add(Services.peerService(view));
    if (view.genesis().isEmpty()) {
      wanted.add(ConfigMaps.genesisConfigMap(view, genesis));
    }
    view.object("ConfigMap", view.names().genesisConfig())
        .filter(view::mayAdopt)
        .ifPresent(_ -> wanted.add(ConfigMaps.genesisAdoptionPatch(view)));
    ConfigMaps.membersConfigMap(view, genesis).ifPresent(wanted::add);
    List<ObjectView> surplus = new ArrayList<>();
    if (view.specProblems().isEmpty()) {
      addFromSpec(view, settings, wanted, surplus);
    }
    addDisruptionBudget(view, genesis, wanted, surplus);
    return new DesiredObjects(
        objectsToApply(view, wanted), surplus, pendingVolumeMarks(view), outdatedVolumes(view));
  }

  private static void addDisruptionBudget(
      ClusterView view, List<String> genesis, List<HasMetadata> wanted, List<ObjectView> surplus) {
    Optional<PodDisruptionBudget> closed = DisruptionBudgets.closed(view);
    if (closed.isPresent()) {
      wanted.add(closed.get());
    } else if (Sites.isMultiSite(view) && SiteBudget.isOmitted(view)) {
      findOwned(view, "PodDisruptionBudget", view.names().disruptionBudget())
          .ifPresent(surplus::add);
    } else if (Sites.isMultiSite(view)) {
      wanted.add(DisruptionBudgets.ofSite(view));
    } else {
      OptionalInt voters = DisruptionBudgets.voterCount(view, genesis);
      if (voters.isPresent()) {
        DisruptionBudgets.forVoters(view, voters.getAsInt()).ifPresent(wanted::add);
      }
      surplusPdb(view, voters).ifPresent(surplus::add);
    }
  }

  /// Only the writes that store the revoked certificates.
  public static DesiredObjects revocations(ClusterView view) {
    return new DesiredObjects(
        List.copyOf(Secrets.revocations(view)), List.of(), List.of(), List.of());
  }

  /// The API server rejects a new VolumeAttributesClass for a PVC that is not bound.
  private static List<VolumeView> outdatedVolumes(ClusterView view) {
    Optional<String> wanted = VolumeSettings.of(view.spec().storage()).summary();
    return view.volumes().values().stream()
        .filter(volume -> view.owns(volume) && volume.isBound() && !volume.isDeleting())
        .filter(volume -> view.specProblems().isEmpty() && !volume.settings().equals(wanted))
        .toList();
  }

  /// Updates only the retention of PVCs and Secrets. A paused cluster can still be deleted, and
  /// they must then be kept or deleted together. A PDB still closes for a deleted PVC.
  private static DesiredObjects retentionUpdates(ClusterView view) {
    return new DesiredObjects(
        Stream.concat(
                objectsToApply(view, List.copyOf(DisruptionBudgets.closed(view).stream().toList()))
                    .stream(),
                Secrets.retentionUpdates(view).stream())
            .toList(),
        List.of(),
        pendingVolumeMarks(view).stream()
            .filter(mark ->
                view.unexpectedClusterId().isEmpty()
                    && mark.deletedWithCluster() != mark.volume().deletedWithCluster())
            .toList(),
        List.of());
  }

  private static List<HasMetadata> objectsToApply(ClusterView view, List<HasMetadata> wanted) {
    return wanted.stream()
        .filter(object -> !view.unreadable().containsKey(key(object)))
        .filter(object -> needsApply(view, object))
        .toList();
  }

  private static void addFromSpec(
      ClusterView view, PlanSettings settings, List<HasMetadata> wanted, List<ObjectView> surplus) {
    Services.clientService(view).ifPresent(wanted::add);
    wanted.addAll(Secrets.of(view));
    if (view.status().version() != null) {
      wanted.addAll(AuxiliaryObjects.of(view));
    }
    view.objects().stream()
        .filter(object ->
            AuxiliaryObjects.isSurplus(view, object)
                || RetainedSecret.DISCARD.appliesTo(view, object))
        .forEach(surplus::add);
    wanted.addAll(NetworkPolicies.desired(view, settings));
    if (!view.spec().wantedNetworkPolicy().wanted()) {
      for (String name :
          List.of(view.names().networkPolicy(), view.names().auxiliaryNetworkPolicy())) {
        findOwned(view, "NetworkPolicy", name).ifPresent(surplus::add);
      }
    }
    for (CertificatePlane plane : CertificatePlane.values()) {
      CertManagerCertificates.of(view, plane)
          .ifPresentOrElse(
              wanted::add,
              () ->
                  findOwned(
                          view,
                          CertificateSources.CERTIFICATE_KIND,
                          plane.certManagerName(view.names()))
                      .ifPresent(surplus::add));
    }
  }

  public static ObjectView.Key key(HasMetadata object) {
    return new ObjectView.Key(object.getKind(), object.getMetadata().getName());
  }

  private static boolean needsApply(ClusterView view, HasMetadata object) {
    Optional<ObjectView> present = view.object(object.getKind(), object.getMetadata().getName());
    boolean foreign = present.filter(view::isForeign).isPresent();
    return !foreign
        && present
            .filter(found -> found.appliedHash().equals(Optional.of(Fingerprint.of(object))))
            .filter(found -> isUnmodified(view, found))
            .isEmpty();
  }

  /// Whether an object is unmodified since the operator last applied it. The view does not show
  /// which fields changed, so any modified object is applied again. That restores the operator's
  /// fields and keeps those of other field managers. It is a no-op if only their fields changed.
  private static boolean isUnmodified(ClusterView view, ObjectView object) {
    return object.resourceVersion().equals(view.memory().applied().get(object.key()));
  }

  private static Optional<ObjectView> surplusPdb(ClusterView view, OptionalInt voters) {
    if (voters.isEmpty() || voters.getAsInt() > 1) {
      return Optional.empty();
    }
    return findOwned(view, "PodDisruptionBudget", view.names().disruptionBudget());
  }

  /// Finds an object that this StoreCluster owns or may adopt.
  private static Optional<ObjectView> findOwned(ClusterView view, String kind, String name) {
    return view.object(kind, name).filter(found -> view.owns(found) || view.mayAdopt(found));
  }

  private static List<VolumeMark> pendingVolumeMarks(ClusterView view) {
    if (!view.bootstrapped()) {
      return List.of();
    }
    boolean leaderless = view.confirmedLeader().isEmpty();
    String clusterId = view.status().clusterId();
    if (leaderless && clusterId != null && Restores.restoreAwaitingActivation(view).isPresent()) {
      return volumeMarksAfterRestore(view, MemberId.parse(clusterId));
    }
    return membershipSource(view).stream()
        .flatMap(report ->
            report.membership().members().stream()
                .filter(MemberReport.Listed::hasStarted)
                .flatMap(member -> pendingVolumeMark(view, report.clusterId(), member).stream()))
        // During a quorum recovery, do not annotate empty PVCs with a member ID, or the user would
        // have to delete them manually.
        .filter(mark -> !leaderless || !LostData.isVolumeEmpty(view, mark.volume().pod()))
        .toList();
  }

  /// After a restore, annotates the unannotated PVCs of all members but the first with the old
  /// cluster ID. A member may have written to its PVC just before the restore stopped it. That PVC
  /// would otherwise look unused, and the next member would fail to join from it.
  private static List<VolumeMark> volumeMarksAfterRestore(ClusterView view, MemberId oldCluster) {
    return view.volumes().values().stream()
        .filter(volume -> view.owns(volume) && volume.isBound() && !volume.isDeleting())
        .filter(volume -> volume.memberId().isEmpty() && !volume.pod().equals(view.names().pod(0)))
        .map(volume ->
            new VolumeMark(
                volume,
                LastKnownList.memberId(view, volume.pod()),
                oldCluster,
                volume.transport(),
                view.spec().storage().goesWithTheCluster(),
                RetainedStatus.of(view.status())))
        .toList();
  }

  /// The report whose member list is used to annotate the PVCs. This is the leader's report or,
  /// during a quorum recovery, the survivor's report from before the other members are removed.
  private static Optional<MemberReport> membershipSource(ClusterView view) {
    return view.confirmedLeader()
        .map(LeaderView::report)
        .or(() -> view.status().openRecovery().flatMap(view::survivorReportBefore));
  }

  private static Optional<VolumeMark> pendingVolumeMark(
      ClusterView view, MemberId clusterId, MemberReport.Listed member) {
    return view.podOf(member)
        .flatMap(pod -> Optional.ofNullable(view.volumes().get(view.names().volume(pod))))
        .filter(volume -> view.owns(volume) && volume.isBound())
        .filter(volume ->
            !volume.isDeleting() && !RecreatedVolumes.isRecreatedAndEmpty(view, volume.pod()))
        .map(volume ->
            new VolumeMark(
                volume,
                member.memberId(),
                clusterId,
                Optional.ofNullable(view.pods().get(volume.pod()))
                    .map(pod -> pod.template().transport())
                    .or(volume::transport),
                view.spec().storage().goesWithTheCluster(),
                RetainedStatus.of(view.status())))
        .filter(mark -> !mark.isWritten());
  }
}
