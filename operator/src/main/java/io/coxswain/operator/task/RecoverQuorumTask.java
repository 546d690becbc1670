package io.coxswain.operator.task;

import io.coxswain.crd.v1alpha1.RecoveryStatus;
import io.coxswain.crd.v1alpha1.StoreTaskSpec;
import io.coxswain.crd.v1alpha1.StoreTaskStatus.Begun;
import io.coxswain.crd.v1alpha1.StoreTaskStatus.Phase;
import io.coxswain.crd.v1alpha1.StoreTaskStatusBegunBuilder;
import io.coxswain.operator.assess.Sites;
import io.coxswain.operator.assess.membership.Health;
import io.coxswain.operator.assess.membership.LastKnownList;
import io.coxswain.operator.assess.membership.QuorumMath;
import io.coxswain.operator.assess.membership.Survivors;
import io.coxswain.operator.assess.rollout.NewerFormat;
import io.coxswain.operator.assess.volume.LostData;
import io.coxswain.operator.assess.volume.TerminatingVolumes;
import io.coxswain.operator.decision.Decision;
import io.coxswain.operator.decision.Situation;
import io.coxswain.operator.decision.Step;
import io.coxswain.operator.event.Reason;
import io.coxswain.operator.operation.Operations;
import io.coxswain.operator.storeclient.MemberReport;
import io.coxswain.operator.view.ClusterView;
import io.coxswain.operator.view.LeaderView;
import io.coxswain.operator.view.NodeView;
import io.coxswain.operator.view.PodView;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Starts a quorum recovery ([io.coxswain.operator.plan.membership.RecoverQuorum]), by default from the member
/// with the most up-to-date log. The responding members must be too few for a quorum. Every
/// unresponsive voter must be known not to serve, because it could otherwise serve clients
/// alongside the survivor.
record RecoverQuorumTask(StoreTaskSpec.RecoverQuorum spec) implements TaskOperation {
  /// The time within which a healthy member responds after it starts.
  private static final Duration START_MAX = Duration.ofMinutes(1);

  /// How long to wait for a member to restart often enough to prove that its volume is empty.
  /// Without that proof the volume is kept, and the user must delete it.
  private static final Duration CONFIRM_EMPTY_MAX = Duration.ofMinutes(3);

  @Override
  public TaskVerdict begin(Situation situation) {
    ClusterView view = situation.view();
    Optional<String> leading = describeLeader(view);
    if (leading.isPresent()) {
      return TaskVerdict.reject(leading.get() + ", so no recovery is needed");
    }
    Map<String, MemberReport> responding = Survivors.candidates(view);
    Optional<Map.Entry<String, MemberReport>> survivor =
        responding.entrySet().stream()
            .filter(one -> spec.survivor() == null || spec.survivor().equals(one.getKey()))
            .max(Survivors.LONGEST_LOG);
    if (survivor.isEmpty()) {
      return TaskVerdict.waitBecause(
          "waiting for %s to respond, because the recovery needs a survivor"
              .formatted(Objects.requireNonNullElse(spec.survivor(), "at least one member")));
    }
    String pod = survivor.get().getKey();
    MemberReport report = survivor.get().getValue();
    List<String> otherSites =
        membersInOtherSites(view, report)
            .map(member -> member.site().getName())
            .distinct()
            .sorted()
            .toList();
    if (!Objects.requireNonNullElse(spec.abandonSites(), List.of()).containsAll(otherSites)) {
      return TaskVerdict.reject(
          "the other sites may only be cut off, and a recovery would then create a second cluster;"
              + " once their members are stopped permanently, set recoverQuorum.abandonSites to "
              + otherSites);
    }
    return reasonToWait(view, responding, report)
        .map(TaskVerdict::waitBecause)
        .orElseGet(() ->
            new TaskVerdict.Begin(
                StoreTaskStatusBegunBuilder.builder()
                    .at(Operations.timestamp(view.now()))
                    .memberId(report.memberId().toString())
                    .pods(Map.of(pod, Objects.requireNonNull(view.pods().get(pod)).uid()))
                    .build(),
                "recovering the cluster from %s, whose Raft log ends at term %d, index %d"
                    .formatted(pod, report.raft().lastTerm(), report.raft().lastIndex())));
  }

  @Override
  public TaskVerdict advance(Situation situation, Begun begun) {
    ClusterView view = situation.view();
    String pod =
        Optional.ofNullable(begun.pods()).stream()
            .flatMap(pods -> pods.keySet().stream())
            .findFirst()
            .orElse("");
    Optional<RecoveryStatus> recovery =
        view.status().knownRecoveries().stream()
            .filter(known -> known.startedAt().equals(begun.at()) && known.survivor().equals(pod))
            .findFirst();
    if (recovery.isPresent()) {
      return recovery.equals(view.status().openRecovery())
          ? TaskVerdict.waitBecause(
              "waiting for %s to become the leader of the recovered cluster".formatted(pod))
          : new TaskVerdict.End(
              Phase.SUCCEEDED,
              "the cluster was recovered from %s with the new cluster ID %s; writes that only the other members had are lost"
                  .formatted(pod, view.status().clusterId()));
    }
    Optional<String> leading = describeLeader(view);
    if (leading.isPresent()) {
      return new TaskVerdict.End(
          Phase.FAILED,
          leading.get() + " again, so the recovery was abandoned and no data was lost");
    }
    Map<String, MemberReport> responding = Survivors.candidates(view);
    MemberReport report = responding.get(pod);
    return report == null
        ? TaskVerdict.waitBecause(pod + " was chosen as the survivor but has stopped responding")
        : reasonToWait(view, responding, report)
            .map(TaskVerdict::waitBecause)
            .orElseGet(() ->
                new TaskVerdict.Next(
                    new Decision.Act(
                        new Step.BeginRecovery(
                            new RecoveryStatus(
                                report.clusterId().toString(),
                                pod,
                                begun.at(),
                                otherRunningPods(view, pod),
                                null)),
                        Reason.RECOVERING_QUORUM,
                        "recovering from the survivor %s because cluster %s has lost its quorum"
                            .formatted(pod, report.clusterId()))));
  }

  private static Stream<MemberReport.Listed> membersInOtherSites(
      ClusterView view, MemberReport survivor) {
    return survivor.membership().members().stream()
        .filter(member ->
            view.site().isPresent()
                && !member.site().getName().isEmpty()
                && !member.isInSite(Sites.localSiteName(view)));
  }

  private static Map<String, String> otherRunningPods(ClusterView view, String survivor) {
    return view.pods().values().stream()
        .filter(pod -> pod.running() && !pod.name().equals(survivor))
        .collect(Collectors.toMap(PodView::name, PodView::uid));
  }

  private static Optional<String> describeLeader(ClusterView view) {
    return view.confirmedLeader()
        .map(LeaderView::pod)
        .map(leader -> leader + " is the leader and has a quorum");
  }

  /// Why the recovery must wait; empty if it may start.
  ///
  /// @param survivor the survivor's report, which supplies the list of voters
  private static Optional<String> reasonToWait(
      ClusterView view, Map<String, MemberReport> responding, MemberReport survivor) {
    List<MemberReport.Listed> voters =
        survivor.membership().members().stream().filter(member -> !member.learner()).toList();
    List<MemberReport.Listed> abandoned = membersInOtherSites(view, survivor).toList();
    Optional<MemberReport.Listed> running =
        abandoned.stream()
            .filter(member -> view.sites().report(member.memberId()).isPresent())
            .findFirst();
    if (running.isPresent()) {
      return running.map(member ->
          Health.describeNonLocal(member)
              + " is still running; stop it by deleting that site's StoreCluster");
    }
    List<String> silent =
        voters.stream()
            .filter(voter -> !abandoned.contains(voter))
            .map(voter -> view.podOf(voter).orElseGet(() -> String.join(",", voter.peerUrls())))
            .filter(pod -> !responding.containsKey(pod))
            .toList();
    long respondingVoters =
        voters.stream().filter(voter -> !abandoned.contains(voter)).count() - silent.size();
    if (respondingVoters >= QuorumMath.quorum(voters.size())) {
      return Optional.of(
          "%d of %d voters respond, which is enough for a quorum without a recovery"
              .formatted(respondingVoters, voters.size()));
    }
    return responding.keySet().stream()
        .filter(pod -> survivor.equals(responding.get(pod)))
        .flatMap(pod -> dataLossRisk(view, pod).stream())
        .findFirst()
        .or(() -> NewerFormat.describe(view))
        .or(() ->
            silent.stream().flatMap(pod -> reasonMemberMayServe(view, pod).stream()).findFirst());
  }

  /// Describes how a recovery from this survivor could lose data that exists only on a Terminating
  /// PVC; empty if there is no such risk.
  private static Optional<String> dataLossRisk(ClusterView view, String survivor) {
    String runbook = "; see docs/runbooks/pvc-deleted.md";
    if (TerminatingVolumes.isUsedBy(view, survivor)) {
      return Optional.of(
          TerminatingVolumes.describeDataLoss(view, survivor)
              + ", and a recovery restarts the survivor"
              + runbook);
    }
    return TerminatingVolumes.reasonNotToStopAll(view)
        .filter(_ -> LastKnownList.isLearner(view, survivor))
        .map(danger ->
            "%s, and the survivor %s is a learner that may lack that data%s"
                .formatted(danger, survivor, runbook));
  }

  /// Why an unresponsive member may still serve clients or return; empty if it can do neither.
  private static Optional<String> reasonMemberMayServe(ClusterView view, String name) {
    PodView pod = view.pods().get(name);
    if (pod == null) {
      return view.podBlockers().containsKey(name)
          ? Optional.empty()
          : Optional.of(
              "%s has no pod, so the operator cannot tell whether it is still running"
                  .formatted(name));
    }
    if (!view.isUnresponsiveFor(pod, START_MAX)) {
      return Optional.of("waiting up to a minute for %s to respond".formatted(name));
    }
    if (LostData.isVolumeEmptyUnconfirmed(pod) && !view.isUnresponsiveFor(pod, CONFIRM_EMPTY_MAX)) {
      return Optional.of(
          "waiting for %s to restart and confirm that its volume is empty".formatted(name));
    }
    Optional<NodeView> node = pod.node().map(view.nodes()::get);
    boolean off = node.filter(NodeView::outOfService).isPresent();
    // A pod that is not ready gets no clients. The readiness is reliable only while the pod's
    // kubelet is reachable.
    boolean idle = !pod.ready() && node.filter(NodeView::reachable).isPresent();
    return pod.running() && !off && !idle
        ? Optional.of(
            "%s may still be running and serving clients; if its node is permanently lost, run: kubectl taint nodes %s node.kubernetes.io/out-of-service=nodeshutdown:NoExecute"
                .formatted(name, pod.node().orElse("NAME")))
        : Optional.empty();
  }
}
