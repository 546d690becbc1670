package io.coxswain.operator.status;

import io.coxswain.api.standby.Obstacle;
import io.coxswain.api.standby.PairState;
import io.coxswain.api.standby.ReplicatorReport;
import io.coxswain.api.standby.StandbyState;
import io.coxswain.crd.v1alpha1.StandbyStatus.Role;
import io.coxswain.operator.backup.Standbys;
import io.coxswain.operator.decision.Decision;
import io.coxswain.operator.decision.PreviousCondition;
import io.coxswain.operator.event.Reason;
import io.coxswain.operator.standby.BootstrapGate;
import io.coxswain.operator.standby.ReplicatorMessages;
import io.coxswain.operator.view.ClusterView;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/// `ReplicationHealthy`: does the pair have one primary, and a standby that follows it?
final class ReplicationHealthyCheck implements ConditionCheck {
  /// The tolerated replication lag, which allows for an election or a member restart in either
  /// cluster.
  private static final Duration LAG_MAX = Duration.ofSeconds(30);

  private static final Duration REPLICATOR_START_MAX = Duration.ofMinutes(2);

  private static final Set<Reason> GATED =
      Set.of(Reason.CHECKING_REMOTE, Reason.REMOTE_NOT_CHECKED, Reason.REMOTE_HAS_DATA);

  @Override
  public String type() {
    return "ReplicationHealthy";
  }

  @Override
  public boolean appliesTo(ClusterView view) {
    return view.spec().standby() != null;
  }

  @Override
  public Finding check(StatusInput input) {
    ClusterView view = input.view();
    Role role = view.role().orElse(null);
    if (role == Role.FENCED) {
      return Finding.fenced();
    }
    Optional<Finding> bootstrap = checkBootstrap(input);
    if (bootstrap.isPresent()) {
      return bootstrap.get();
    }
    if (role == null || view.spec().hibernates()) {
      return Finding.unknown(
          Reason.REPLICATION_PENDING, "replication starts when the cluster is available");
    }
    if (PreviousCondition.of(view, type()).hasReason(Reason.PRIMARY_NOT_FENCED)
        && Standbys.replicatorReport(view).filter(ReplicatorReport::hasLocal).isEmpty()) {
      return Finding.ofFalse(
          Reason.PRIMARY_NOT_FENCED,
          "the previous primary is not known to be fenced; " + Standbys.unavailableMessage(view));
    }
    return Standbys.replicatorReport(view)
        .map(report -> checkReport(view, role, report))
        .orElseGet(() -> pendingOrFailingFinding(view, Standbys.unavailableMessage(view)));
  }

  /// Records the state of the [BootstrapGate] until the other cluster has responded.
  private Optional<Finding> checkBootstrap(StatusInput input) {
    ClusterView view = input.view();
    PreviousCondition earlier = PreviousCondition.of(view, type());
    boolean gated =
        earlier.hasAnyReason(GATED) || GATED.contains(input.decision().conditionReason());
    if (gated && view.statefulSet().isEmpty()) {
      Optional<Decision> hold = BootstrapGate.check(view);
      if (hold.isPresent()) {
        return hold.map(found ->
            found instanceof Decision.Blocked
                ? Finding.ofFalse(found.conditionReason(), found.text())
                : Finding.unknown(found.conditionReason(), found.text()));
      }
    }
    Optional<ReplicatorReport> report = Standbys.replicatorReport(view);
    boolean responded =
        report.filter(ReplicatorReport::hasRemote).isPresent() || Standbys.rejectsWrites(view);
    if (responded || !(gated || earlier.hasReason(Reason.BOOTSTRAP_UNCHECKED))) {
      return Optional.empty();
    }
    return Optional.of(
        Finding.ofFalse(
            Reason.BOOTSTRAP_UNCHECKED,
            "this cluster started without a response from the other one, which may also be a"
                + " primary"
                + report
                    .map(found -> describeProblem(view, found))
                    .orElseGet(() -> "; " + Standbys.unavailableMessage(view))));
  }

  private static String describeProblem(ClusterView view, ReplicatorReport report) {
    return report.getProblem().isEmpty()
        ? ""
        : ": " + ReplicatorMessages.translate(view, report.getProblem());
  }

  private Finding checkReport(ClusterView view, Role role, ReplicatorReport report) {
    String problem = describeProblem(view, report);
    if (report.getTakeover().getState() == PairState.TWO_PRIMARIES) {
      return Finding.ofFalse(
          Reason.TWO_PRIMARIES,
          "both clusters accept writes; check spec.standby.remoteEndpoints, and then, in the site"
              + " whose data you give up, run kubectl coxswain fence NAME");
    }
    if (mustFence(role, report)) {
      return Finding.ofFalse(
          Reason.PRIMARY_NOT_FENCED,
          "the previous primary is not fenced and may accept writes" + problem);
    }
    if (report.getLagSeconds() >= LAG_MAX.toSeconds()) {
      return Finding.ofFalse(
          Reason.REPLICATION_FAILING,
          "the cluster has not been current for %d s or more%s"
              .formatted(LAG_MAX.toSeconds(), problem));
    }
    if (!report.getCaughtUp()) {
      return pendingOrFailingFinding(view, "the replicator has not caught up yet" + problem);
    }
    if (role == Role.PRIMARY) {
      return checkStandby(view, report);
    }
    return Finding.ofTrue(
        Reason.REPLICATOR_READY, "this cluster is the standby, and follows its primary");
  }

  /// Whether the old primary still has to be fenced. The last request is checked too, because a
  /// replicator that is waiting for the lost primary still reports its state from before the
  /// promotion.
  private static boolean mustFence(Role role, ReplicatorReport report) {
    StandbyState state = report.getLocal().getState();
    boolean outdated = role == Role.PRIMARY && state.getRole() != StandbyState.Role.PRIMARY;
    return state.getPromotion().getMustFence()
        || (outdated && report.getLastRequest().getName().startsWith("force-"));
  }

  private Finding checkStandby(ClusterView view, ReplicatorReport report) {
    if (!report.hasTakeover()) {
      return pendingOrFailingFinding(view, "the replicator has not checked the other cluster yet");
    }
    for (Obstacle obstacle : report.getTakeover().getObstaclesList()) {
      String message = ReplicatorMessages.translate(view, obstacle.getMessage());
      if (TakeoverReadyCheck.mayBeTransient(obstacle)) {
        return pendingOrFailingFinding(view, Reason.STANDBY_NOT_FOLLOWING, message);
      }
      if (obstacle.getKind() == Obstacle.Kind.PAIR_STATE) {
        return Finding.ofFalse(Reason.STANDBY_NOT_FOLLOWING, message);
      }
    }
    return report.getTakeover().getState() == PairState.FOLLOWING
        ? Finding.ofTrue(
            Reason.REPLICATOR_READY, "this cluster is the primary, and its standby follows it")
        : pendingOrFailingFinding(
            view,
            Reason.STANDBY_NOT_FOLLOWING,
            "the other cluster has not replicated since the switchover; check its spec.standby");
  }

  private Finding pendingOrFailingFinding(ClusterView view, String why) {
    return pendingOrFailingFinding(view, Reason.REPLICATION_FAILING, why);
  }

  /// Returns Unknown while the replicator may still be starting, and False after that.
  private Finding pendingOrFailingFinding(ClusterView view, Reason failure, String why) {
    return PreviousCondition.of(view, type())
            .isGracePeriodOver(Reason.REPLICATION_PENDING, REPLICATOR_START_MAX)
        ? Finding.ofFalse(failure, why)
        : Finding.unknown(Reason.REPLICATION_PENDING, why);
  }
}
