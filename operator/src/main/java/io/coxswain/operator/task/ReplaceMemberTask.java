package io.coxswain.operator.task;

import io.coxswain.crd.v1alpha1.OperationStatus;
import io.coxswain.crd.v1alpha1.StoreTaskSpec.ReplaceMember;
import io.coxswain.crd.v1alpha1.StoreTaskStatus.Begun;
import io.coxswain.crd.v1alpha1.StoreTaskStatus.Phase;
import io.coxswain.crd.v1alpha1.StoreTaskStatusBegunBuilder;
import io.coxswain.operator.assess.membership.CorruptAlarms;
import io.coxswain.operator.assess.membership.Health;
import io.coxswain.operator.assess.membership.QuorumMath;
import io.coxswain.operator.assess.volume.TerminatingVolumes;
import io.coxswain.operator.decision.Situation;
import io.coxswain.operator.event.Reason;
import io.coxswain.operator.operation.Operations;
import io.coxswain.operator.operation.Removals;
import io.coxswain.operator.operation.StabilityGate;
import io.coxswain.operator.storeclient.MemberId;
import io.coxswain.operator.storeclient.MemberReport;
import io.coxswain.operator.view.ClusterView;
import java.util.Objects;
import java.util.Optional;

/// Replaces a member, healthy or not, and discards its data. After the member is removed,
/// [io.coxswain.operator.plan.membership.FinishRemoval] deletes its PVC and pod, and
/// [io.coxswain.operator.plan.membership.ScaleByOne] adds a new member. The task records the old member's ID,
/// which is never reused, so it cannot remove the replacement.
record ReplaceMemberTask(ReplaceMember spec) implements TaskOperation {
  /// The minimum number of voters for a replacement. With fewer, only one copy of the data would
  /// remain while the new member catches up.
  private static final int VOTERS_MIN = 3;

  private static final String NO_LEADER =
      "the replacement is waiting for the cluster to have a confirmed leader; if the quorum is"
          + " permanently lost, see docs/runbooks/quorum-lost.md";

  @Override
  public TaskVerdict begin(Situation situation) {
    ClusterView view = situation.view();
    String pod = spec.member();
    if (situation.health().isEmpty()) {
      return TaskVerdict.waitBecause(NO_LEADER);
    }
    Optional<TaskVerdict> rejection = TaskOperation.rejectIfNotMember(situation, pod);
    if (rejection.isPresent()) {
      return rejection.get();
    }
    if (!situation.isWithinDesiredCount(pod)) {
      return TaskVerdict.reject(pod + " is being removed anyway because spec.replicas was lowered");
    }
    MemberId id = Objects.requireNonNull(situation.members().get(pod)).memberId();
    Health health = situation.health().get();
    if (health.healthy().contains(id) && health.voterCount() < VOTERS_MIN) {
      return TaskVerdict.reject(
          "replacing a healthy member requires at least three voters; set spec.replicas to 3"
              + " first");
    }
    OperationStatus other = view.status().operation();
    if (other != null) {
      return TaskVerdict.waitBecause("waiting for the operation in progress on " + other.member());
    }
    return reasonToWait(situation, id)
        .map(TaskVerdict::waitBecause)
        .orElseGet(() ->
            new TaskVerdict.Begin(
                StoreTaskStatusBegunBuilder.builder()
                    .at(Operations.timestamp(view.now()))
                    .memberId(id.toString())
                    .build(),
                "discarding the data of %s and replacing it with a new member".formatted(pod)));
  }

  @Override
  public TaskVerdict advance(Situation situation, Begun begun) {
    ClusterView view = situation.view();
    String pod = spec.member();
    if (situation.health().isEmpty()) {
      return TaskVerdict.waitBecause(NO_LEADER);
    }
    Optional<MemberReport.Listed> present = Optional.ofNullable(situation.members().get(pod));
    Optional<MemberId> old =
        present
            .map(MemberReport.Listed::memberId)
            .filter(id -> id.toString().equals(begun.memberId()));
    if (old.isPresent()) {
      return Removals.awaitingCleanup(view)
          .map(other -> "waiting for the pod and PVC of %s to be deleted".formatted(other.member()))
          .or(() -> reasonToWait(situation, old.get()))
          .map(TaskVerdict::waitBecause)
          .orElseGet(() ->
              new TaskVerdict.Next(
                  Removals.planNextStep(
                      situation,
                      Operations.begin(
                          view,
                          OperationStatus.Type.REPLACE_ON_REQUEST,
                          pod,
                          Removals.newRemovalRecord(view, pod, old.get())),
                      Reason.REPLACING,
                      "a new member will replace it")));
    }
    boolean votes = present.filter(member -> !member.learner()).isPresent() && view.isReady(pod);
    return votes || !situation.isWithinDesiredCount(pod)
        ? new TaskVerdict.End(
            Phase.SUCCEEDED,
            "%s %s"
                .formatted(
                    pod, votes ? "was replaced, and the new member is a voter" : "was removed"))
        : TaskVerdict.waitBecause(
            "the old %s was removed; a new member joins in its place, even after the task's deadline"
                .formatted(pod));
  }

  /// Why the member cannot be removed yet; empty if it can.
  private Optional<String> reasonToWait(Situation situation, MemberId id) {
    Health health = situation.health().orElseThrow();
    int voters = health.voterCount();
    int healthy = health.healthyCount();
    boolean isHealthy = health.healthy().contains(id);
    boolean may =
        isHealthy
            ? QuorumMath.mayRemoveHealthy(voters, healthy)
            : QuorumMath.mayRemoveDead(voters, healthy);
    if (!may) {
      return Optional.of(
          "%s is replaced when the other members form a quorum without it; unhealthy: %s"
              .formatted(spec.member(), String.join(", ", health.unhealthyPods(situation.view()))));
    }
    // Skip these checks for a corrupt member. No pod is ready under the CORRUPT alarm, so the wait
    // for stable members would never end.
    return isHealthy && !CorruptAlarms.isRaisedFor(situation.view(), id)
        ? checkTerminatingVolumes(situation.view())
            .or(() -> StabilityGate.checkForDisruption(situation, spec.member() + " is replaced"))
            .or(() -> StabilityGate.checkLinksForRemoval(situation, id))
        : Optional.empty();
  }

  /// The reason to wait if another member's PVC is Terminating. This member's intact copy of the
  /// data must not be discarded until that PVC has been migrated.
  private Optional<String> checkTerminatingVolumes(ClusterView view) {
    return TerminatingVolumes.all(view).stream()
        .findFirst()
        .filter(_ -> !TerminatingVolumes.isUsedBy(view, spec.member()))
        .map(volume ->
            "%s is replaced when the data of the Terminating PVC %s has moved to a new volume"
                .formatted(spec.member(), volume.name()));
  }
}
