package io.coxswain.operator.status;

import io.coxswain.api.standby.ReplicatorReport;
import io.coxswain.crd.v1alpha1.StandbyStatus.Role;
import io.coxswain.operator.backup.Standbys;
import io.coxswain.operator.event.Reason;
import io.coxswain.operator.standby.ReplicatorMessages;
import io.coxswain.operator.view.ClusterView;
import java.time.Duration;

/// `ReplicationHealthy`: does this cluster do its part in a primary and standby pair? A primary cannot tell whether its standby is current.
final class ReplicationHealthyCheck implements ConditionCheck {
  /// Long enough for an election or a member's restart in either cluster.
  private static final Duration LAG_MAX = Duration.ofSeconds(30);

  private static final Duration REPLICATOR_START_MAX = Duration.ofMinutes(2);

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
    Role role = Standbys.role(view).orElse(null);
    if (role == Role.FENCED) {
      return Finding.fenced();
    }
    if (role == null || view.spec().hibernates()) {
      return Finding.unknown(
          Reason.REPLICATION_PENDING, "replication starts when the cluster is available");
    }
    return Standbys.report(view)
        .map(report -> of(view, role, report))
        .orElseGet(() -> unconfirmed(view, Standbys.unavailableMessage(view)));
  }

  private Finding of(ClusterView view, Role role, ReplicatorReport report) {
    String problem =
        report.getProblem().isEmpty()
            ? ""
            : ": " + ReplicatorMessages.translate(view, report.getProblem());
    if (report.getLocal().getState().getPromotion().getMustFence()) {
      return Finding.no(
          Reason.PRIMARY_NOT_FENCED,
          "the previous primary is not fenced and may accept writes" + problem);
    }
    if (report.getLagSeconds() >= LAG_MAX.toSeconds()) {
      return Finding.no(
          Reason.REPLICATION_FAILING,
          "the cluster has not been current for %d s or more%s"
              .formatted(LAG_MAX.toSeconds(), problem));
    }
    if (!report.getCaughtUp()) {
      return unconfirmed(view, "the replicator has not caught up yet" + problem);
    }
    return Finding.yes(
        Reason.REPLICATOR_READY,
        role == Role.PRIMARY
            ? "this cluster is the primary; the other cluster's status shows the lag"
            : "this cluster is the standby, and follows its primary");
  }

  /// A restart of the replicator does not end a failure.
  private Finding unconfirmed(ClusterView view, String why) {
    Earlier earlier = Earlier.of(view, type());
    return earlier.hasStatus("False")
            || (earlier.hasReason(Reason.REPLICATION_PENDING)
                && earlier.hasLasted(REPLICATOR_START_MAX))
        ? Finding.no(Reason.REPLICATION_FAILING, why)
        : Finding.unknown(Reason.REPLICATION_PENDING, why);
  }
}
