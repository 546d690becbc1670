package io.coxswain.operator.operation;

import io.coxswain.operator.assess.membership.BrokenLink;
import io.coxswain.operator.assess.membership.ConnectedQuorum;
import io.coxswain.operator.assess.membership.Health;
import io.coxswain.operator.assess.rollout.MaintenanceWindow;
import io.coxswain.operator.assess.volume.TerminatingVolumes;
import io.coxswain.operator.decision.Situation;
import io.coxswain.operator.storeclient.MemberId;
import io.coxswain.operator.view.ClusterView;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// The safety checks before a healthy member is disrupted, which ensure that the others have
/// recovered. Each check returns the reason to wait, or empty if it passes.
public final class StabilityGate {
  private StabilityGate() {}

  /// Requires an open maintenance window, if any is configured, and the conditions of [#checkForRepair].
  ///
  /// @param action the pending action for the message, such as `the next member restarts`
  public static Optional<String> checkForDisruption(Situation situation, String action) {
    ClusterView view = situation.view();
    Optional<Instant> window = MaintenanceWindow.opensAt(view);
    if (window.isPresent()) {
      return window.map(opening ->
          "%s in the next maintenance window (spec.update.windows), which opens at %s"
              .formatted(action, Operations.timestamp(opening)));
    }
    return checkForRepair(situation, action);
  }

  /// Requires that all members are ready, and that all voters have been healthy for as long as the
  /// spec asks. A repair does not wait for a maintenance window.
  public static Optional<String> checkForRepair(Situation situation, String action) {
    ClusterView view = situation.view();
    Duration stable = view.spec().wantedUpdate().stable();
    return checkForRescue(situation, action)
        .or(() ->
            view.votersHealthyFor(stable)
                ? Optional.empty()
                : Optional.of(
                    "%s when all voters have been healthy for %d s"
                        .formatted(action, stable.toSeconds())));
  }

  /// Requires only that all members are ready and all voters healthy, for data that a delay endangers.
  public static Optional<String> checkForRescue(Situation situation, String action) {
    ClusterView view = situation.view();
    if (situation.health().isEmpty()) {
      return Optional.of(action + " when the cluster has a confirmed leader");
    }
    Health health = situation.health().get();
    Optional<String> absent =
        situation.members().keySet().stream().filter(pod -> !view.isReady(pod)).findFirst();
    if (absent.isPresent()) {
      return absent.map("waiting for %s to become ready"::formatted);
    }
    if (!health.allVotersHealthy()) {
      return Optional.of(
          "%s when all voters are healthy; unhealthy: %s"
              .formatted(action, String.join(", ", health.unhealthyPods(view))));
    }
    return Optional.empty();
  }

  /// Requires that the remaining healthy voters can reach each other, so that any of them can lead.
  /// The member's own links are ignored, because a restart or a replacement may fix them.
  ///
  /// @param pod the member to stop
  /// @param verb the verb for the message, such as `restarts`
  public static Optional<String> checkLinksWithout(Situation situation, String pod, String verb) {
    Set<MemberId> staying =
        situation.health().orElseThrow().healthy().stream()
            .filter(voter -> !situation.podOf(voter).equals(pod))
            .collect(Collectors.toSet());
    return describeBrokenLink(situation, staying, pod, verb);
  }

  /// Checks that the other voters can reach each other before a pod is evicted. Broken links of the
  /// pod's own member also fail the check if they make the PDB refuse all evictions, because a PDB
  /// cannot exempt one pod.
  static Optional<String> checkLinksForEviction(Situation situation, String pod) {
    ClusterView view = situation.view();
    Health health = situation.health().orElseThrow();
    boolean closed =
        ConnectedQuorum.minAvailable(view)
            >= health.healthyCount() - health.healthyNonLocalCount(view);
    return checkLinksWithout(situation, pod, "restarts")
        .or(() ->
            describeBrokenLink(situation, health.healthy(), pod, "restarts").filter(_ -> closed));
  }

  private static Optional<String> describeBrokenLink(
      Situation situation, Set<MemberId> voters, String pod, String verb) {
    return BrokenLink.findAmong(situation.view(), voters).stream()
        .findFirst()
        .map(link ->
            "%s %s when %s can connect to %s; if this lasts, check DNS and port 2380 between them%s"
                .formatted(
                    pod,
                    verb,
                    situation.podOf(link.from()),
                    situation.podOf(link.to()),
                    TerminatingVolumes.all(situation.view()).isEmpty()
                        ? ", or delete the pod of one of the two"
                        : ""));
  }

  /// Checks the links before a removal. Removing a learner or an unhealthy voter does not weaken
  /// the quorum, so it never waits.
  public static Optional<String> checkLinksForRemoval(Situation situation, MemberId member) {
    return situation.health().orElseThrow().healthy().contains(member)
        ? checkLinksWithout(situation, situation.podOf(member), "is removed")
        : Optional.empty();
  }
}
