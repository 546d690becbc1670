package io.coxswain.operator.operation;

import io.coxswain.crd.v1alpha1.StoreTaskStatus.Begun;
import io.coxswain.operator.assess.membership.Health;
import io.coxswain.operator.assess.membership.QuorumMath;
import io.coxswain.operator.assess.rollout.Rollout;
import io.coxswain.operator.decision.Decision;
import io.coxswain.operator.decision.Situation;
import io.coxswain.operator.decision.Step;
import io.coxswain.operator.event.Reason;
import io.coxswain.operator.storeclient.MemberId;
import io.coxswain.operator.view.ClusterView;
import io.coxswain.operator.view.PodView;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// Plans a rolling restart of healthy members, for a spec change or on request. The highest ordinal
/// goes first, and the leader last, after a leader transfer.
public final class Restarts {
  private static final Duration RECHECK = Duration.ofSeconds(2);

  /// How long, beyond `minStableSeconds`, the leader transfer waits for the target's JIT warm-up.
  private static final Duration WARM_UP_WAIT = Duration.ofSeconds(10);

  private Restarts() {}

  /// Why no healthy member may restart now; empty if one may.
  public static Optional<String> reasonToWait(Situation situation) {
    return StabilityGate.checkForDisruption(situation, "the next member restarts")
        .or(() -> {
          Health health = situation.health().orElseThrow();
          int voters = health.voterCount();
          return voters == 1 || QuorumMath.survivesOneLoss(voters, health.healthyCount())
              ? Optional.empty()
              : Optional.of(
                  "a cluster of %d voters would lose its quorum during a restart"
                      .formatted(voters));
        });
  }

  /// The next step of the restart, for use once [#reasonToWait] is empty. It waits until the other
  /// voters can reach each other.
  ///
  /// @param why the text that follows `restarting config-1` in the message
  public static Decision planNextStep(Situation situation, List<PodView> members, String why) {
    String leader = situation.view().confirmedLeader().orElseThrow().pod();
    Comparator<PodView> byOrdinal =
        Comparator.comparing(pod -> situation.view().names().ordinal(pod.name()).orElse(0));
    Optional<PodView> follower =
        members.stream().filter(pod -> !pod.name().equals(leader)).max(byOrdinal);
    Optional<String> brokenLink =
        StabilityGate.checkLinksForEviction(
            situation, follower.orElseGet(members::getFirst).name());
    if (brokenLink.isPresent()) {
      return waitDecision(brokenLink.get());
    }
    if (follower.isPresent()) {
      return stepDecision(
          new Step.EvictPod(follower.get()),
          "restarting %s %s".formatted(follower.get().name(), why));
    }
    PodView last = members.getFirst();
    if (situation.health().orElseThrow().voterCount() == 1) {
      return stepDecision(
          new Step.EvictPod(last),
          "restarting %s %s; it is the only voter, so the cluster is unavailable until it is back"
              .formatted(last.name(), why));
    }
    MemberId id = situation.view().confirmedLeader().orElseThrow().report().memberId();
    return awaitWarmUp(situation)
        .orElseGet(
            () -> LeaderTransfer.planAwayFrom(situation, id, Reason.ROLLING_OUT, "it restarts"));
  }

  /// Whether a rolling update or a StoreTask has yet to restart a pod.
  public static boolean isPending(ClusterView view, String name) {
    PodView pod = view.pods().get(name);
    return pod != null
        && (Rollout.of(view).outdated().contains(pod)
            || view.tasks().orElse(List.of()).stream()
                .filter(task -> task.spec().restart() != null)
                .flatMap(
                    task -> Optional.ofNullable(task.status().begun()).map(Begun::pods).stream())
                .anyMatch(uids -> uids.containsValue(pod.uid())));
  }

  private static Optional<Decision> awaitWarmUp(Situation situation) {
    Duration stable = situation.view().spec().wantedUpdate().stable();
    if (situation.view().votersHealthyFor(stable.plus(WARM_UP_WAIT))) {
      return Optional.empty();
    }
    return LeaderTransfer.localSuccessor(situation)
        .filter(successor -> LeaderTransfer.uptimeIfWarmingUp(situation, successor).isPresent())
        .map(successor ->
            waitDecision(
                "waiting up to %d s for the JIT warm-up of %s before the leader transfer"
                    .formatted(WARM_UP_WAIT.toSeconds(), situation.podOf(successor))));
  }

  public static Decision waitDecision(String why) {
    return new Decision.Wait(Reason.ROLLING_OUT, why, RECHECK);
  }

  public static Decision stepDecision(Step step, String message) {
    return new Decision.Act(step, Reason.ROLLING_OUT, message);
  }
}
