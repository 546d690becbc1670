package io.coxswain.operator.plan.membership;

import io.coxswain.crd.v1alpha1.OperationStatus;
import io.coxswain.operator.assess.Encryption;
import io.coxswain.operator.assess.membership.CorruptAlarms;
import io.coxswain.operator.assess.membership.Health;
import io.coxswain.operator.assess.volume.TerminatingVolumes;
import io.coxswain.operator.decision.Decision;
import io.coxswain.operator.decision.Refusals;
import io.coxswain.operator.decision.Situation;
import io.coxswain.operator.decision.Step;
import io.coxswain.operator.event.Reason;
import io.coxswain.operator.operation.FreshVolume;
import io.coxswain.operator.operation.Joins;
import io.coxswain.operator.operation.Operations;
import io.coxswain.operator.plan.volume.Adoption;
import io.coxswain.operator.view.ClusterView;
import io.coxswain.operator.view.Transport;
import io.coxswain.operator.view.VolumeView;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;

/// Plans the addition of a member. All voters must be healthy, the volume must be unused, and the
/// backoff after a failed attempt must have passed.
final class Additions {
  /// How long the voters must have been healthy before a member is added.
  private static final Duration HEALTHY_FOR = Duration.ofSeconds(5);

  private static final Duration PAUSE_RECHECK = Duration.ofSeconds(10);

  /// Once a pod has restarted this often, recreating it is faster than waiting for the kubelet's
  /// restart backoff.
  private static final int SLOW_FROM_RESTARTS = 2;

  private Additions() {}

  /// The next step in adding a pod's member; empty while another learner exists.
  static Optional<Decision> planNextStep(Situation situation, String pod) {
    ClusterView view = situation.view();
    Health health = situation.health().orElseThrow();
    if (situation.learner().isPresent()) {
      return Optional.empty();
    }
    if (TerminatingVolumes.wasAnyDeletedRecently(view)) {
      return Optional.of(
          ScaleByOne.waitDecision(
              "a PVC was just deleted; %s is added in a few seconds".formatted(pod)));
    }
    if (!health.allVotersHealthy() || !view.votersHealthyFor(HEALTHY_FOR)) {
      return Optional.of(
          ScaleByOne.waitDecision(
              health.allVotersHealthy()
                  ? "%s is added when all voters have been healthy for 5 s".formatted(pod)
                  : "%s is added when all voters are healthy; unhealthy: %s"
                      .formatted(pod, String.join(", ", health.unhealthyPods(view)))));
    }
    return Optional.of(
        checkOrdinalReusable(view, pod)
            .or(() -> retryAfterFailure(view, pod))
            .orElseGet(() ->
                Joins.currentAttempt(view, pod).isPresent()
                    ? recreatePodWithOutdatedTls(view, pod)
                        .or(() -> endCrashLoop(view, pod))
                        .orElseGet(() -> addLearner(view, pod))
                    : ScaleByOne.beginOperation(
                        Operations.begin(view, OperationStatus.Type.ADD_MEMBER, pod, null),
                        Reason.SCALING_OUT)));
  }

  private static Decision addLearner(ClusterView view, String pod) {
    return ScaleByOne.stepDecision(
        new Step.AddLearner(pod, ScaleByOne.membershipIndex(view)),
        Reason.SCALING_OUT,
        "adding %s as a learner".formatted(pod));
  }

  /// Recreates a pod whose TLS settings are outdated before its member is added. The peer URLs may
  /// have changed scheme since the pod was created, and the member could then not connect to them.
  private static Optional<Decision> recreatePodWithOutdatedTls(ClusterView view, String pod) {
    Optional<Transport> current = Encryption.templateTransport(view);
    return Optional.ofNullable(view.pods().get(pod))
        .filter(found -> !found.deleting())
        .filter(found -> current.filter(now -> now != found.template().transport()).isPresent())
        .map(found ->
            ScaleByOne.stepDecision(
                new Step.DeletePod(found),
                Reason.SCALING_OUT,
                "recreating pod %s so that it joins with the current TLS settings".formatted(pod)));
  }

  /// Recreates a crash-looping pod before its member is added. A pod that is not in the member list
  /// exits at every start, and the StatefulSet must keep that pod as long as a pod with a higher
  /// ordinal has a member. The kubelet waits up to five minutes between restarts, but starts a new
  /// pod immediately.
  private static Optional<Decision> endCrashLoop(ClusterView view, String pod) {
    return Optional.ofNullable(view.pods().get(pod))
        .filter(found -> !found.deleting() && found.restarts() >= SLOW_FROM_RESTARTS)
        .map(Step.DeletePod::new)
        .filter(step -> Refusals.lastReason(view, step).isEmpty())
        .map(step ->
            ScaleByOne.stepDecision(
                step,
                Reason.SCALING_OUT,
                "recreating pod %s so that it joins without a restart back-off".formatted(pod)));
  }

  private static Optional<Decision> retryAfterFailure(ClusterView view, String pod) {
    Optional<OperationStatus> join = Joins.currentAttempt(view, pod);
    return join.flatMap(Joins::pendingBackoff)
        .map(failed ->
            view.now().isBefore(Instant.parse(failed.retryAt()))
                ? new Decision.Wait(
                    Reason.DEADLINE_EXCEEDED,
                    "%s did not join in time (failed attempts: %d): %s; the next attempt is at %s"
                        .formatted(pod, failed.count(), failed.why(), failed.retryAt()),
                    PAUSE_RECHECK)
                : ScaleByOne.beginOperation(
                    Joins.nextAttempt(view, join.orElseThrow()), Reason.SCALING_OUT));
  }

  /// Checks for a PVC left by the previous member with this ordinal. That PVC must be deleted
  /// first, because its data holds a removed member ID, which can never rejoin.
  private static Optional<Decision> checkOrdinalReusable(ClusterView view, String pod) {
    return Optional.ofNullable(view.volumes().get(view.names().volume(pod)))
        .flatMap(volume -> handleLeftoverVolume(view, volume));
  }

  private static Optional<Decision> handleLeftoverVolume(ClusterView view, VolumeView leftover) {
    if (leftover.isDeleting()) {
      // A deleted PVC stays Terminating as long as its pod exists. The pod has no member, so it can
      // be deleted too.
      return Optional.of(
          FreshVolume.planNextStep(view, leftover, Reason.SCALING_OUT, "its member was removed"));
    }
    if (leftover.foreign()) {
      return Optional.of(Adoption.blockedByForeignPvc(view, leftover));
    }
    if (!view.owns(leftover)) {
      return Optional.of(
          new Decision.Blocked(
              Reason.FOREIGN_VOLUME,
              "PVC %s belongs to an earlier StoreCluster with the same name, so a new member cannot use it; delete the PVC if its data is not needed"
                  .formatted(leftover.name())));
    }
    if (view.status().knownRecoveries().stream()
        .flatMap(recovery -> Stream.ofNullable(recovery.supersededVolumes()))
        .anyMatch(uids -> uids.contains(leftover.uid()))) {
      return Optional.of(
          FreshVolume.planNextStep(
              view,
              leftover,
              Reason.SCALING_OUT,
              "deleting PVC %s, because the cluster was recovered from a newer volume"
                  .formatted(leftover.name())));
    }
    return leftover
        .memberId()
        .or(leftover::differingMember)
        .map(member -> blockedByRetainedVolume(view, leftover, member));
  }

  /// Asks the user to delete a retained PVC, and also its pod, which would keep the PVC
  /// Terminating.
  private static Decision blockedByRetainedVolume(
      ClusterView view, VolumeView leftover, String member) {
    String namespace = view.names().namespace();
    // Use --ignore-not-found, because the operator may delete the pod first.
    String command =
        view.pods().containsKey(leftover.pod())
            ? "kubectl -n %s delete pvc %s --wait=false && kubectl -n %s delete pod %s --ignore-not-found"
                .formatted(namespace, leftover.name(), namespace, leftover.pod())
            : "kubectl -n %s delete pvc %s".formatted(namespace, leftover.name());
    String advice =
        leftover.differingMember().isPresent()
            ? "its data differed from the majority's and may be the only correct copy, so check the keys as %s describes"
                .formatted(CorruptAlarms.RUNBOOK)
            : "save any data that you need";
    return new Decision.Blocked(
        Reason.VOLUME_KEPT,
        "PVC %s still holds the data of the removed member %s, so %s cannot join; %s, then run: %s"
            .formatted(leftover.name(), member, leftover.pod(), advice, command));
  }
}
