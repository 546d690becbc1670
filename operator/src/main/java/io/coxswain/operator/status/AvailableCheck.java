package io.coxswain.operator.status;

import io.coxswain.operator.assess.Health;
import io.coxswain.operator.assess.QuorumMath;
import io.coxswain.operator.backup.Imports;
import io.coxswain.operator.backup.Restores;
import io.coxswain.operator.event.Reason;
import io.coxswain.operator.view.ClusterView;
import io.coxswain.operator.view.LeaderView;
import io.coxswain.operator.view.PodView;
import java.util.List;
import java.util.Optional;

/// `Available`: can clients read and write right now?
final class AvailableCheck implements ConditionCheck {
  @Override
  public String type() {
    return "Available";
  }

  @Override
  public Finding check(StatusInput input) {
    ClusterView view = input.view();
    if (Restores.running(view).isPresent()) {
      return Finding.no(
          Reason.RESTORING, "the members are stopped while the cluster is being restored");
    }
    Finding found = ofMembers(input);
    return Imports.isFollowing(view) && found.status().equals("True")
        ? Finding.no(Reason.IMPORTING, Imports.describe(view))
        : found;
  }

  private Finding ofMembers(StatusInput input) {
    ClusterView view = input.view();
    if (!input.bootstrapped()) {
      return Finding.no(
          Reason.BOOTSTRAPPING, "not all initial members have joined yet; " + waitedFor(view));
    }
    if (view.spec().hibernates()) {
      return Finding.hibernating();
    }
    Optional<LeaderView> leader = view.confirmedLeader();
    if (leader.isPresent()) {
      Optional<String> full = SpaceUse.exceeded(view);
      if (full.isPresent()) {
        return Finding.no(Reason.SPACE_EXCEEDED, full.get());
      }
      Health health = input.health().orElseThrow();
      return Finding.yes(
          Reason.QUORUM_HEALTHY,
          "%s is the leader; %d of %d voters are healthy"
              .formatted(leader.get().pod(), health.healthyCount(), health.voterCount()));
    }
    // One unanswered look may be a lost packet, or a leader that moves.
    return view.memory().leaderMissed()
        ? withoutLeader(view)
        : asBefore(view).orElseGet(() -> withoutLeader(view));
  }

  private Optional<Finding> asBefore(ClusterView view) {
    return Optional.ofNullable(view.status().conditions()).orElse(List.of()).stream()
        .filter(condition -> condition.type().equals(type()) && condition.status().equals("True"))
        .map(condition -> Finding.yes(Reason.QUORUM_HEALTHY, condition.message()))
        .findFirst();
  }

  private static String waitedFor(ClusterView view) {
    return view.hindrances().isEmpty()
        ? SilentMembers.of(view)
            .map(silent -> "not responding: " + silent)
            .orElse("see the condition Progressing")
        : Finding.hindered(view.hindrances());
  }

  private static Finding withoutLeader(ClusterView view) {
    int voters = Optional.ofNullable(view.status().votingMembers()).orElse(view.pods().size());
    long answering =
        view.answers().values().stream().filter(answer -> answer.answer().isPresent()).count();
    long ready = view.pods().values().stream().filter(PodView::ready).count();
    if (answering == 0 && ready >= QuorumMath.quorum(voters)) {
      return Finding.unknown(
          Reason.UNREACHABLE,
          "the pods are ready, but no member responds to the operator; check the network path to"
              + " their port 2379");
    }
    if (answering < QuorumMath.quorum(voters)) {
      return Finding.no(
          Reason.QUORUM_LOST,
          "%d of %d voters respond, but a quorum needs %d; do not delete any PVC, and bring back %s"
              .formatted(
                  answering,
                  voters,
                  QuorumMath.quorum(voters),
                  SilentMembers.of(view).orElse("the other members")));
    }
    return Finding.no(
        Reason.NO_LEADER,
        "%d of %d voters respond, but there is no confirmed leader%s"
            .formatted(
                answering,
                voters,
                SilentMembers.of(view).map(silent -> "; not responding: " + silent).orElse("")));
  }
}
