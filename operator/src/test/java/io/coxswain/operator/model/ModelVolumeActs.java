package io.coxswain.operator.model;

import io.coxswain.operator.assess.ByteSize;
import io.coxswain.operator.assess.membership.Health;
import io.coxswain.operator.assess.volume.Origins;
import io.coxswain.operator.decision.Step;
import io.coxswain.operator.status.Outcome;
import io.coxswain.operator.storeclient.SpaceSettings;
import io.coxswain.operator.view.VolumeExpansion;
import io.coxswain.operator.view.VolumeView;
import io.coxswain.operator.view.VolumeViewBuilder;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/// Carries out the steps on PVCs for [ModelActs], and checks the invariants that protect their data.
final class ModelVolumeActs {
  private static final Outcome ANOTHER_VOLUME = new Outcome.NotDone("it is another volume");

  /// The UIDs of the PVCs whose deletion the status has announced.
  final Set<String> announced = new HashSet<>();

  /// The UIDs of the PVCs of members that the operator removed.
  private final Set<String> retired = new HashSet<>();

  private final ModelCluster cluster;
  private final Consumer<String> violations;

  ModelVolumeActs(ModelCluster cluster, Consumer<String> violations) {
    this.cluster = cluster;
    this.violations = violations;
  }

  /// The operator has removed the member of a pod. A PVC whose data differed is left to a person.
  void retire(String pod) {
    if (cluster.disks.isWritten(pod)
        && cluster.disks.of(pod).flatMap(VolumeView::differingMember).isEmpty()) {
      retired.add(cluster.disks.of(pod).orElseThrow().uid());
    }
  }

  /// After a restore, the operator deletes no PVC of the previous cluster.
  void leaveAllToAPerson() {
    retired.clear();
  }

  /// The PVCs of removed members that still exist.
  List<String> litter() {
    return cluster.volumes.values().stream()
        .filter(volume -> retired.contains(volume.uid()))
        .map(VolumeView::name)
        .toList();
  }

  /// No step may stop a member on a Terminating PVC, unless it is unhealthy or isolated and a quorum has the data on sound PVCs.
  /// A quorum recovery needs only its survivor.
  void demandCopySurvives(String pod) {
    if (!cluster.disks.isTerminating(pod)) {
      return;
    }
    List<String> safe =
        cluster.voters().stream()
            .map(voter -> voter.pod)
            .filter(other -> !cluster.disks.isTerminating(other) && !cluster.lost.isDamaged(other))
            .toList();
    boolean givenUp =
        cluster.status.openRecovery().filter(open -> safe.contains(open.survivor())).isPresent();
    demand(!safe.isEmpty(), "removed the last copy of the data by stopping %s", pod);
    demand(
        givenUp || 2 * safe.size() > cluster.voters().size(),
        "stopped %s on a Terminating PVC, and no quorum has the data",
        pod);
    demand(
        givenUp || !isHealthyVoter(pod) || cluster.copies.isIsolated(pod),
        "stopped the healthy voter %s on a Terminating PVC",
        pod);
  }

  /// A removal may not leave the data on Terminating PVCs alone.
  void demandAnotherSoundCopy(String pod) {
    boolean sound = isHealthyVoter(pod) && !cluster.disks.isTerminating(pod);
    demand(
        !sound
            || cluster.voters().stream()
                .anyMatch(
                    other -> !other.pod.equals(pod) && !cluster.disks.isTerminating(other.pod)),
        "removed %s, which had the only PVC that is not Terminating",
        pod);
  }

  /// A new member must get a volume of the size in the spec.
  void demandCurrentSize(String pod) {
    demand(
        ByteSize.parse(cluster.setStorage.size()) >= ByteSize.parse(cluster.storage),
        "added %s while the StatefulSet creates volumes of %s",
        pod,
        cluster.setStorage.size());
  }

  /// Only the spec may lower a quota below the data.
  void demandRoomForTheData(ModelMember member, SpaceSettings settings) {
    boolean lowered =
        settings.quotaBytes() < Math.min(cluster.usedBytes, member.space.quotaBytes());
    demand(!lowered || cluster.store != null, "lowered the quota of %s below its data", member.pod);
  }

  Outcome adopt(VolumeView volume, boolean fresh) {
    demand(
        cluster.adoptExisting || !volume.isBound() || !fresh,
        "took over the data on %s unasked",
        volume.name());
    demand(!volume.foreign(), "adopted %s, which belongs to another program", volume.name());
    return change(
        volume,
        adopted -> {
          adopted.ownerUid(Optional.of(ModelCluster.UID));
          adopted.previousOwnerUids(volume.ownersAfterAdoption());
          adopted.origin(volume.originAfterAdoption());
        });
  }

  Outcome recordOrigin(Step.RecordOrigin step) {
    return change(
        step.volume(),
        volume -> {
          volume.origin(step.copy().map(Origins.Copy::origin));
          step.copy()
              .ifPresent(copy -> {
                volume.memberId(Optional.of(copy.memberId().toString()));
                volume.clusterId(Optional.of(copy.clusterId().toString()));
              });
        });
  }

  Outcome delete(VolumeView volume) {
    Optional<VolumeView> present = cluster.disks.present(volume);
    if (present.isEmpty()) {
      return ANOTHER_VOLUME;
    }
    String pod = volume.pod();
    demand(!volume.foreign(), "deleted %s, which belongs to another program", volume.name());
    if (present.get().isBound()) {
      demand(cluster.member(pod).isEmpty(), "deleted the volume of the member %s", pod);
      demand(
          2 * cluster.disks.fullCopies() > cluster.voters().size(),
          "deleted the volume of %s, and no quorum has the data",
          pod);
      demand(
          announced.contains(volume.uid()),
          "deleted the volume of %s, which the operator did not remove",
          pod);
    }
    Outcome outcome = change(volume, deleted -> deleted.deletedAt(Optional.of(cluster.now())));
    if (!cluster.pods.containsKey(pod)) {
      cluster.volumes.remove(volume.name());
    }
    return outcome;
  }

  Outcome grow(VolumeView volume, String size) {
    if (!cluster.disks.expandable) {
      return new Outcome.NotDone("the storageclass that provisions the pvc must support resize");
    }
    if (cluster
        .disks
        .present(volume)
        .filter(now -> now.requestedBytes() > ByteSize.parse(size))
        .isPresent()) {
      return new Outcome.NotDone("field can not be less than previous value");
    }
    return change(
        volume,
        grown -> {
          grown.madeFrom(Optional.empty());
          grown.requestedBytes(ByteSize.parse(size));
          grown.expansion(
              new VolumeExpansion(
                  Optional.of(cluster.now()),
                  Optional.ofNullable(cluster.pods.get(volume.pod())).map(ModelPod::uid),
                  grown.expansion().fileSystemPendingSince(),
                  false,
                  Optional.empty()));
        });
  }

  private Outcome change(VolumeView volume, Consumer<VolumeViewBuilder> change) {
    return cluster.disks.change(volume, change) ? new Outcome.Done() : ANOTHER_VOLUME;
  }

  @com.google.errorprone.annotations.FormatMethod
  private void demand(boolean holds, String violation, Object... about) {
    if (!holds) {
      violations.accept(violation.formatted(about));
    }
  }

  private boolean isHealthyVoter(String pod) {
    ModelMember member = cluster.require(pod);
    return member.up
        && !member.learner
        && cluster.lastIndex - member.matchIndex <= Health.LAG_ENTRIES_MAX;
  }
}
