package io.coxswain.diagnosis.health;

import io.coxswain.api.telemetry.Health;
import io.coxswain.api.telemetry.Health.Sickness;
import io.coxswain.api.telemetry.LinkHealth.State;

/// Decides whether a member is sick: a quorum can commit, and the member does not hear the leader, receive the log, persist it or apply it.
public final class HealthRule {

  /// A member that makes progress may lag by this many deadlines, so that a burst of load does not move its clients to the others.
  private static final int LAG_DEADLINES = 3;

  private HealthRule() {}

  /// Returns the member's health, without the fields that depend on earlier results: `recovering` and `findings`.
  ///
  /// @param seen the member's own report in it holds the previous result
  public static Health judge(Observation seen) {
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

  /// Without a working leader, a member is sick only if the others may be able to commit without it.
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
    // Members of an older release report no links. Their progress shows that they have a leader.
    long leader = cluster.report(cluster.self()).getLeaderId();
    if (leader == 0) {
      return seen.log().spanMillis() >= deadline ? Sickness.LEADER_UNREACHABLE : Sickness.NONE;
    }
    long lag = leaderWorks ? seen.log().ageMillis() : seen.log().spanMillis();
    return lag >= (cluster.isBroken(cluster.self(), leader) ? deadline : lagMax)
        ? Sickness.LOG_STALLED
        : Sickness.NONE;
  }
}
