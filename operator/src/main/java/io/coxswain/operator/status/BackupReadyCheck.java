package io.coxswain.operator.status;

import io.coxswain.api.backup.AgentReport;
import io.coxswain.api.backup.Problem;
import io.coxswain.crd.v1alpha1.BackupSpec;
import io.coxswain.operator.assess.SiteOwner;
import io.coxswain.operator.backup.Backups;
import io.coxswain.operator.decision.PreviousCondition;
import io.coxswain.operator.event.Reason;
import io.coxswain.operator.view.AuxiliaryPod;
import io.coxswain.operator.view.ClusterView;
import java.time.Duration;
import java.time.Instant;

/// `BackupReady`: if the whole cluster were lost, could it be restored to the recovery point that
/// the spec asks for?
public final class BackupReadyCheck implements ConditionCheck {
  /// The maximum lag of a current backup. It is three times the usual lag, so that a member restart
  /// raises no alert.
  private static final Duration BEHIND_MAX = Duration.ofSeconds(15);

  private static final Duration AGENT_START_MAX = Duration.ofMinutes(2);

  BackupReadyCheck() {}

  @Override
  public String type() {
    return "BackupReady";
  }

  @Override
  public Finding check(StatusInput input) {
    return of(input.view());
  }

  /// Why no snapshot can be taken; the empty string if no problem is known.
  public static String describeProblem(ClusterView view) {
    return Backups.agentReport(view).filter(report -> report.getProblemsCount() == 0).isPresent()
        ? ""
        : Conditions.truncate(of(view).message());
  }

  private static Finding of(ClusterView view) {
    if (!SiteOwner.isThisSite(view)) {
      return Finding.ofFalse(Reason.NO_BACKUP, Backups.suspensionReason(view).orElseThrow());
    }
    BackupSpec spec = view.spec().backup();
    if (spec == null) {
      return Finding.ofFalse(
          Reason.NO_BACKUP, "spec.backup is not set: the data exists only on the members' volumes");
    }
    return Backups.suspensionReason(view)
        .map(why -> Finding.ofFalse(Reason.BACKUP_PENDING, why))
        .or(() ->
            Backups.agentReport(view).map(report -> appendRecentEviction(view, of(spec, report))))
        .orElseGet(() -> checkUnresponsiveAgent(view));
  }

  private static Finding checkUnresponsiveAgent(ClusterView view) {
    PreviousCondition earlier = PreviousCondition.of(view, "BackupReady");
    String silence = view.helpers().whyUnresponsive(AuxiliaryPod.BACKUP, view.names());
    return earlier.hasReason(Reason.NO_BACKUP)
            || (earlier.hasReason(Reason.BACKUP_PENDING) && !earlier.hasLasted(AGENT_START_MAX))
        ? Finding.ofFalse(Reason.BACKUP_PENDING, "the backup agent is starting: " + silence)
        : Finding.ofFalse(Reason.BACKUP_AGENT_DOWN, "the backup agent is unavailable: " + silence);
  }

  /// Appends a recent eviction of the agent to a failing condition. An agent that is evicted at
  /// every snapshot responds in between and reports no problem, so the cause would otherwise be
  /// hidden.
  private static Finding appendRecentEviction(ClusterView view, Finding found) {
    return found.status().equals("True")
        ? found
        : Finding.ofFalse(
            found.reason(),
            found.message() + view.helpers().describeRecentEviction(AuxiliaryPod.BACKUP));
  }

  private static Finding of(BackupSpec spec, AgentReport report) {
    boolean current =
        spec.shipsLog()
            && !spec.rests()
            && !report.getGap()
            && report.getNow().getSeconds() - report.getRestorableUntil().getSeconds()
                < BEHIND_MAX.toSeconds();
    String recoveryPoint =
        report.hasRestorableUntil()
            ? "the latest recovery point is "
                + (current
                    ? "a few seconds ago"
                    : Instant.ofEpochSecond(report.getRestorableUntil().getSeconds()))
            : "there is no known backup";
    if (report.getProblemsCount() > 0) {
      Problem first = report.getProblems(0);
      return Finding.ofFalse(
          first.getKind() == Problem.Kind.STORAGE
              ? Reason.BACKUP_STORAGE_FAILING
              : Reason.BACKUP_FAILING,
          recoveryPoint + "; " + first.getMessage());
    }
    if (spec.rests()) {
      return Finding.ofFalse(Reason.BACKUP_PAUSED, recoveryPoint);
    }
    if (!report.hasRestorableUntil()) {
      return Finding.ofFalse(Reason.BACKUP_PENDING, "the first snapshot is in progress");
    }
    if (report.getGap()) {
      return Finding.ofFalse(
          Reason.BACKUP_GAP,
          recoveryPoint
              + "; the change log has a gap after that, and a new snapshot is in progress");
    }
    return current || !spec.shipsLog()
        ? Finding.ofTrue(Reason.BACKUP_CURRENT, recoveryPoint + describeLastVerification(report))
        : Finding.ofFalse(Reason.BACKUP_BEHIND, recoveryPoint + describeLastVerification(report));
  }

  /// A clause that says when the backup was last verified. It gives a timestamp instead of an age,
  /// so that the status changes only after a new verification.
  private static String describeLastVerification(AgentReport report) {
    return report.hasChainVerifiedAt()
        ? "; the snapshot and the Raft log were last verified against the cluster at "
            + Instant.ofEpochSecond(report.getChainVerifiedAt().getSeconds())
        : "";
  }
}
