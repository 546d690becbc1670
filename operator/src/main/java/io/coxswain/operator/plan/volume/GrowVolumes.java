package io.coxswain.operator.plan.volume;

import io.coxswain.operator.assess.WantedSpace;
import io.coxswain.operator.assess.membership.ShortDisks;
import io.coxswain.operator.assess.volume.Expansions;
import io.coxswain.operator.decision.Decision;
import io.coxswain.operator.decision.Refusals;
import io.coxswain.operator.decision.Rule;
import io.coxswain.operator.decision.Situation;
import io.coxswain.operator.decision.Step;
import io.coxswain.operator.decision.VolumeMigration;
import io.coxswain.operator.event.Reason;
import io.coxswain.operator.operation.Restarts;
import io.coxswain.operator.view.ClusterView;
import io.coxswain.operator.view.PodView;
import io.coxswain.operator.view.VolumeView;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Expands volumes in place. A single PVC is expanded first, because a request cannot be withdrawn:
/// a size that the provider never grants then affects only that PVC. If the API server refuses to
/// expand a PVC, the others do not wait for it. [MigrateVolumes] replaces the volumes whose
/// expansion has failed ([Expansions]).
public final class GrowVolumes implements Rule {
  private static final Duration RECHECK = Duration.ofSeconds(10);

  @Override
  public Optional<Decision> evaluate(Situation situation) {
    ClusterView view = situation.view();
    List<VolumeView> pending =
        volumesNotMigrating(situation)
            .filter(volume -> Expansions.isPending(view, volume))
            .toList();
    return requestExpansion(situation, pending)
        .or(() -> restartToExpandFileSystem(situation, pending))
        .or(() ->
            pending.stream()
                .findFirst()
                .map(volume ->
                    new Decision.Wait(
                        Reason.RESIZING,
                        "waiting for the storage provider to expand PVC " + volume.name(),
                        RECHECK)));
  }

  /// The member PVCs that request less than `spec.storage.size` and are not being migrated.
  public static Stream<VolumeView> volumesToExpand(Situation situation) {
    long wanted = WantedSpace.volumeBytes(situation.view());
    return volumesNotMigrating(situation).filter(volume -> volume.requestedBytes() < wanted);
  }

  /// Requests the next PVC expansion. Older operators did not record the request time, so their
  /// pending expansions are requested again to start the timeout.
  private static Optional<Decision> requestExpansion(
      Situation situation, List<VolumeView> pending) {
    ClusterView view = situation.view();
    String size = view.spec().storage().size();
    return Stream.concat(
            pending.stream().filter(volume -> volume.expansion().requestedAt().isEmpty()),
            awaitsFirstExpansion(situation) ? Stream.empty() : volumesToExpand(situation))
        .map(volume -> new Step.GrowVolume(volume, size))
        .min(Comparator.comparing(step -> Refusals.isBackingOff(view, step)))
        .map(step ->
            new Decision.Act(
                step,
                Reason.RESIZING,
                "expanding PVC %s to %s".formatted(step.volume().name(), size)));
  }

  private static boolean awaitsFirstExpansion(Situation situation) {
    ClusterView view = situation.view();
    return memberVolumes(situation).anyMatch(volume -> Expansions.isPending(view, volume))
        && memberVolumes(situation).noneMatch(volume -> Expansions.isGranted(view, volume));
  }

  private static Optional<Decision> restartToExpandFileSystem(
      Situation situation, List<VolumeView> pending) {
    ClusterView view = situation.view();
    List<PodView> pods =
        pending.stream()
            .flatMap(volume -> Expansions.podToRestart(view, volume).stream())
            .filter(pod -> !pod.running() || situation.members().containsKey(pod.name()))
            .toList();
    if (pods.isEmpty()) {
      return Optional.empty();
    }
    if (view.spec().wantedUpdate().byHand()) {
      return Optional.of(
          new Decision.Blocked(
              Reason.RESIZING,
              "spec.update.type is OnDelete: to expand their file systems, delete these pods one at"
                  + " a time: "
                  + String.join(", ", pods.stream().map(PodView::name).toList())));
    }
    return Optional.of(
        pods.stream()
            .filter(pod -> !pod.running())
            .findFirst()
            .<Decision>map(pod ->
                new Decision.Act(
                    new Step.DeletePod(pod),
                    Reason.RESIZING,
                    "%s is not running; recreating its pod to expand its file system"
                        .formatted(pod.name())))
            .or(() -> restartFullMember(view, pods))
            .or(() ->
                Restarts.reasonToWait(situation)
                    .map(why ->
                        new Decision.Wait(
                            Reason.RESIZING,
                            "a file system grows only when its pod restarts; " + why,
                            RECHECK)))
            .orElseGet(() -> Restarts.planNextStep(situation, pods, "to expand its file system")));
  }

  /// A member with a full disk becomes healthy only through this restart, so it does not wait.
  private static Optional<Decision> restartFullMember(ClusterView view, List<PodView> pods) {
    return pods.stream()
        .filter(pod -> ShortDisks.isFull(view, pod.name()) && !pod.ready())
        .findFirst()
        .map(pod ->
            new Decision.Act(
                new Step.EvictPod(pod),
                Reason.RESIZING,
                "the disk of %s is full; recreating its pod to expand its file system"
                    .formatted(pod.name())));
  }

  private static Stream<VolumeView> volumesNotMigrating(Situation situation) {
    List<String> migrating = VolumeMigration.podsToMigrate(situation.view());
    return memberVolumes(situation).filter(volume -> !migrating.contains(volume.pod()));
  }

  private static Stream<VolumeView> memberVolumes(Situation situation) {
    ClusterView view = situation.view();
    return view.volumes().values().stream()
        .filter(view::owns)
        .filter(volume -> volume.isBound() && !volume.isDeleting())
        .filter(volume -> situation.isWithinDesiredCount(volume.pod()));
  }
}
