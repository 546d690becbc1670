package io.coxswain.operator.task;

import io.coxswain.crd.v1alpha1.StoreTaskSpec.MoveLeader;
import io.coxswain.crd.v1alpha1.StoreTaskStatus.Begun;
import io.coxswain.crd.v1alpha1.StoreTaskStatus.Phase;
import io.coxswain.crd.v1alpha1.StoreTaskStatusBegunBuilder;
import io.coxswain.operator.decision.Decision;
import io.coxswain.operator.decision.Situation;
import io.coxswain.operator.decision.Step;
import io.coxswain.operator.event.Reason;
import io.coxswain.operator.operation.LeaderChoice;
import io.coxswain.operator.operation.LeaderTransfer;
import io.coxswain.operator.operation.Operations;
import io.coxswain.operator.operation.Removals;
import io.coxswain.operator.storeclient.MemberId;
import io.coxswain.operator.storeclient.MemberReport;
import io.coxswain.operator.view.LeaderView;
import java.util.Objects;
import java.util.Optional;

/// Transfers leadership, but only within the Raft term in which the task started. In a later term
/// an election has already happened, and another transfer would repeat the request.
record MoveLeaderTask(MoveLeader spec) implements TaskOperation {
  private static final String NO_LEADER =
      "the leader transfer is waiting for the cluster to have a confirmed leader";

  @Override
  public TaskVerdict begin(Situation situation) {
    Optional<LeaderView> leader = situation.view().confirmedLeader();
    if (leader.isEmpty()) {
      return TaskVerdict.waitBecause(NO_LEADER);
    }
    Optional<TaskVerdict> obstacle =
        Optional.ofNullable(spec.to()).flatMap(to -> checkTarget(situation, leader.get(), to));
    return obstacle.orElseGet(() ->
        LeaderTransfer.localSuccessor(
                situation, other -> isCandidate(situation, leader.get(), other))
            .map(successor -> begin(situation, leader.get(), successor))
            .orElseGet(() -> noSuccessorVerdict(situation)));
  }

  /// The task's result if the named member is unknown, already leads or would not keep leadership;
  /// otherwise empty.
  private static Optional<TaskVerdict> checkTarget(
      Situation situation, LeaderView leader, String to) {
    MemberReport.Listed member = situation.members().get(to);
    if (member == null) {
      return TaskOperation.rejectIfNotMember(situation, to);
    }
    if (leader.pod().equals(to)) {
      return Optional.of(new TaskVerdict.End(Phase.SUCCEEDED, to + " is already the leader"));
    }
    return LeaderChoice.reasonToMove(situation, to, leader.pod())
        .map(objection ->
            TaskVerdict.reject(
                "%s, so the operator would transfer leadership away from it again; name another member, or %s"
                    .formatted(objection.describe(to), objection.remedy())));
  }

  private boolean isCandidate(Situation situation, LeaderView leader, MemberId other) {
    boolean beingRemoved =
        Removals.recordedRemoval(situation.view())
            .filter(leaving -> leaving.memberId().equals(other.toString()))
            .isPresent();
    boolean matchesRequest =
        spec.to() == null
            ? LeaderChoice.reasonToMove(situation, situation.podOf(other), leader.pod()).isEmpty()
            : situation.podOf(other).equals(spec.to());
    return matchesRequest && !beingRemoved && !leader.report().memberId().equals(other);
  }

  private static TaskVerdict begin(Situation situation, LeaderView leader, MemberId successor) {
    return new TaskVerdict.Begin(
        StoreTaskStatusBegunBuilder.builder()
            .at(Operations.timestamp(situation.view().now()))
            .memberId(successor.toString())
            .term(leader.report().raft().term())
            .build(),
        "transferring leadership from %s to %s"
            .formatted(leader.pod(), situation.podOf(successor)));
  }

  private TaskVerdict noSuccessorVerdict(Situation situation) {
    if (situation.health().orElseThrow().voterCount() == 1) {
      return TaskVerdict.reject("there is no other voter; set spec.replicas to 3 first");
    }
    return TaskVerdict.waitBecause(
        "waiting for %s to be a healthy voter that is not being removed"
            .formatted(Objects.requireNonNullElse(spec.to(), "another member")));
  }

  @Override
  public TaskVerdict advance(Situation situation, Begun begun) {
    Optional<LeaderView> leader = situation.view().confirmedLeader();
    if (leader.isEmpty()) {
      return TaskVerdict.waitBecause(NO_LEADER);
    }
    String present = leader.get().report().memberId().toString();
    if (present.equals(begun.memberId())) {
      return new TaskVerdict.End(Phase.SUCCEEDED, leader.get().pod() + " is the leader");
    }
    long term = leader.get().report().raft().term();
    if (begun.term() == null || begun.term() != term) {
      return new TaskVerdict.End(
          Phase.FAILED,
          "%s was elected in the meantime; to transfer leadership to another member, create a new StoreTask"
              .formatted(leader.get().pod()));
    }
    return LeaderTransfer.localSuccessor(
            situation, other -> other.toString().equals(begun.memberId()))
        .<TaskVerdict>map(successor ->
            new TaskVerdict.Next(
                new Decision.Act(
                    new Step.MoveLeader(situation.podOf(successor), successor),
                    Reason.TASK_IN_PROGRESS,
                    "transferring leadership from %s to %s, as requested by a StoreTask"
                        .formatted(leader.get().pod(), situation.podOf(successor)))))
        .orElseGet(() -> noSuccessorVerdict(situation));
  }
}
