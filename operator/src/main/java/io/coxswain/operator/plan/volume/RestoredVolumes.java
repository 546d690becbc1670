package io.coxswain.operator.plan.volume;

import io.coxswain.crd.v1alpha1.RecoveryStatus;
import io.coxswain.operator.assess.membership.QuorumMath;
import io.coxswain.operator.assess.membership.Survivors;
import io.coxswain.operator.assess.volume.Origins;
import io.coxswain.operator.decision.Decision;
import io.coxswain.operator.decision.Step;
import io.coxswain.operator.event.Reason;
import io.coxswain.operator.operation.Operations;
import io.coxswain.operator.storeclient.MemberReport;
import io.coxswain.operator.view.ClusterView;
import io.coxswain.operator.view.PodView;
import io.coxswain.operator.view.VolumeView;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Recovers a cluster whose volumes were restored from snapshots, from the member with the newest log.
///
/// The snapshots may be of different moments. If the members simply started, two older ones could
/// elect a leader that lacks writes of the third, and clients would see revisions for a second time.
final class RestoredVolumes {
  private static final Duration RECHECK = Duration.ofSeconds(1);

  /// The time within which a restored volume is filled and its member responds.
  private static final Duration START_MAX = Duration.ofMinutes(3);

  private RestoredVolumes() {}

  /// Whether the members' logs must be compared before their isolation ends. If most volumes are the
  /// original ones, or are in other sites, the cluster's present data decides instead.
  static boolean needComparison(ClusterView view) {
    List<VolumeView> adopted =
        view.volumes().values().stream()
            .filter(volume -> view.owns(volume) && !volume.previousOwnerUids().isEmpty())
            .toList();
    long restored = adopted.stream().filter(VolumeView::isRestored).count();
    return restored > 0
        && 2 * restored >= adopted.size()
        && view.site().isEmpty()
        && view.status().openRecovery().isEmpty()
        && Origins.copies(view).isEmpty();
  }

  /// The next decision; empty if too few members respond, which needs a person.
  static Optional<Decision> planNextStep(ClusterView view) {
    return isolateNextPod(view).or(() -> awaitReports(view)).or(() -> beginRecovery(view));
  }

  /// A backup tool may have restored the pods too, or a StatefulSet that has started some.
  private static Optional<Decision> isolateNextPod(ClusterView view) {
    return view.pods().values().stream()
        .filter(pod -> !pod.template().isIsolated())
        .findFirst()
        .map(pod ->
            pod.deleting()
                ? waitDecision("waiting for pod %s to terminate".formatted(pod.name()))
                : new Decision.Act(
                    new Step.DeletePod(pod),
                    Reason.BOOTSTRAPPING,
                    "restarting %s in isolation, because the volumes were restored"
                        .formatted(pod.name())));
  }

  private static Optional<Decision> awaitReports(ClusterView view) {
    return Origins.unconfirmed(view).stream()
        .map(VolumeView::pod)
        .filter(pod -> view.report(pod).isEmpty() && mayStillReport(view, pod))
        .findFirst()
        .map("waiting for %s to report how far its restored Raft log reaches"::formatted)
        .map(RestoredVolumes::waitDecision);
  }

  private static boolean mayStillReport(ClusterView view, String name) {
    PodView pod = view.pods().get(name);
    if (pod == null) {
      int replicas = view.statefulSet().orElseThrow().replicas();
      return view.names().pods(replicas).contains(name) && !view.podBlockers().containsKey(name);
    }
    return !view.isUnresponsiveFor(pod, START_MAX);
  }

  private static Optional<Decision> beginRecovery(ClusterView view) {
    Map<String, MemberReport> responding = Survivors.candidates(view);
    return responding.entrySet().stream()
        .max(Survivors.LONGEST_LOG.thenComparing(Map.Entry::getKey, Comparator.reverseOrder()))
        .filter(newest -> hasQuorum(newest.getValue(), responding))
        .map(newest -> {
          String survivor = newest.getKey();
          MemberReport report = newest.getValue();
          return new Decision.Act(
              new Step.BeginRecovery(
                  new RecoveryStatus(
                      report.clusterId().toString(),
                      survivor,
                      Operations.timestamp(view.now()),
                      null,
                      supersededVolumes(view, survivor, responding))),
              Reason.RECOVERING_QUORUM,
              "the volumes were restored; recovering from %s, whose Raft log is the newest (term %d, index %d)"
                  .formatted(survivor, report.raft().lastTerm(), report.raft().lastIndex()));
        });
  }

  private static boolean hasQuorum(MemberReport newest, Map<String, MemberReport> responding) {
    List<MemberReport.Listed> voters =
        newest.membership().members().stream().filter(member -> !member.learner()).toList();
    long present =
        voters.stream()
            .filter(voter ->
                responding.values().stream()
                    .anyMatch(one -> one.memberId().equals(voter.memberId())))
            .count();
    return present >= QuorumMath.quorum(voters.size())
        && responding.values().stream().allMatch(one -> one.clusterId().equals(newest.clusterId()));
  }

  /// The volumes with an older log, and those that the StatefulSet has just created. That of a silent
  /// member may be newer than all others, so it is kept.
  private static List<String> supersededVolumes(
      ClusterView view, String survivor, Map<String, MemberReport> responding) {
    return view.volumes().values().stream()
        .filter(volume -> view.owns(volume) && !volume.pod().equals(survivor))
        .filter(
            volume -> responding.containsKey(volume.pod()) || volume.previousOwnerUids().isEmpty())
        .map(VolumeView::uid)
        .toList();
  }

  private static Decision waitDecision(String message) {
    return new Decision.Wait(Reason.BOOTSTRAPPING, message, RECHECK);
  }
}
