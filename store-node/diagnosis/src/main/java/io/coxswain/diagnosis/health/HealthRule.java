package io.coxswain.diagnosis.health;

import io.coxswain.api.telemetry.Health;
import io.coxswain.api.telemetry.Health.Sickness;
import io.coxswain.api.telemetry.HealthReport;
import io.coxswain.api.telemetry.LinkHealth.State;

/// Decides whether a member is sick. A member is sick if a quorum can commit, but the member cannot
/// reach the leader, or fails to receive, persist or apply log entries.
public final class HealthRule {

  /// The lag allowed to a member that still makes progress, as a multiple of
  /// [Observation#deadlineMillis()]. This keeps a burst of load from redirecting the member's
  /// clients to other members.
  private static final int LAG_DEADLINES = 3;

  private HealthRule() {}

  /// Returns the member's health, without the fields that depend on earlier results: `recovering`
  /// and `findings`.
  ///
  /// @param seen the current observation, in which this member's own report holds the result of the
  ///     previous evaluation
  public static Health evaluate(Observation seen) {
    Connectivity cluster = seen.cluster();
    boolean leaderWorks = cluster.leaderWorks();
    Sickness ofLinks = leaderWorks ? ofLinkToLeader(cluster) : ofLinksToQuorum(cluster);
    return Health.newBuilder()
        .setSickness(ofLinks != Sickness.NONE ? ofLinks : ofLag(seen, leaderWorks))
        .setLeaderWorks(leaderWorks)
        .setQuorumRefuses(cluster.quorumRefuses())
        .addAllBrokenLinks(cluster.brokenLinks())
        .addAllIneligibleIds(LeadershipRule.ineligible(cluster))
        .build();
  }

  private static Sickness ofLinkToLeader(Connectivity cluster) {
    return switch (cluster.state(cluster.self(), cluster.leader())) {
      case SILENT -> Sickness.LEADER_UNREACHABLE;
      case BLOCKED -> Sickness.LOG_STALLED;
      case UNKNOWN, VERIFIED, UP, LATE, UNRECOGNIZED -> Sickness.NONE;
    };
  }

  /// Checks this member's links while there is no working leader. The member is then sick only if
  /// the other voters may be able to commit without it.
  private static Sickness ofLinksToQuorum(Connectivity cluster) {
    if (cluster.reachesQuorum(cluster.self(), State.LATE)
        || !cluster.isQuorum(cluster.otherVoters().size())) {
      return Sickness.NONE;
    }
    if (!cluster.reachesQuorum(cluster.self(), State.BLOCKED)) {
      return Sickness.ISOLATED;
    }
    return cluster.voters().stream().anyMatch(voter -> cluster.reachesQuorum(voter, State.VERIFIED))
        ? Sickness.LOG_STALLED
        : Sickness.NONE;
  }

  private static Sickness ofLag(Observation seen, boolean leaderWorks) {
    Connectivity cluster = seen.cluster();
    long deadline = seen.deadlineMillis();
    long lagMax = cluster.isSickOrRecovering(cluster.self()) ? deadline : LAG_DEADLINES * deadline;
    if (seen.disk().ageMillis() >= deadline) {
      return Sickness.DISK_STALLED;
    }
    if (seen.apply().stallMillis() >= deadline || seen.apply().ageMillis() >= lagMax) {
      return Sickness.APPLY_STALLED;
    }
    return ofLog(seen, leaderWorks, lagMax);
  }

  private static Sickness ofLog(Observation seen, boolean leaderWorks, long lagMax) {
    Connectivity cluster = seen.cluster();
    HealthReport own = cluster.report(cluster.self());
    long leader = own.getLeaderId();
    Sickness cause = leader == 0 ? Sickness.LEADER_UNREACHABLE : Sickness.LOG_STALLED;
    // A sick follower stays sick while its log is behind and not advancing. It learns of the missed
    // entries only after its links recover, and may need a snapshot to catch up.
    if (own.getSickness() != Sickness.NONE && seen.log().stuck() && leader != cluster.self()) {
      return cause;
    }
    // Members of an older release do not report their links. If they keep committing, they have a
    // leader, even though this member does not reach one.
    if (leader == 0 || cluster.isBroken(cluster.self(), leader)) {
      return seen.log().spanMillis() >= seen.deadlineMillis() ? cause : Sickness.NONE;
    }
    long lag = leaderWorks ? seen.log().ageMillis() : seen.log().spanMillis();
    return lag >= lagMax ? cause : Sickness.NONE;
  }
}
