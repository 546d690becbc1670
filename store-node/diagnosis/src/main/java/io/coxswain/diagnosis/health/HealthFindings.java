package io.coxswain.diagnosis.health;

import io.coxswain.api.telemetry.Finding;
import io.coxswain.api.telemetry.Health;
import io.coxswain.api.telemetry.Health.Sickness;
import io.coxswain.api.telemetry.LinkHealth;
import io.coxswain.api.telemetry.LinkHealth.State;
import io.coxswain.api.telemetry.MemberPair;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.stream.Stream;

/// Builds the user-facing findings about sick members, unreachable members and broken links.
///
/// @param health the result of [HealthRule] for `cluster`
/// @param names maps a member's ID to its name
public record HealthFindings(Connectivity cluster, Health health, LongFunction<String> names) {
  private static final String PAST = "not seen at the moment, but it keeps returning: ";

  /// Whether the finding is about a member that has no symptoms, and is still sick only because it
  /// has relapsed before.
  public static boolean isPast(Finding finding) {
    return finding.getEvidence().startsWith(PAST);
  }

  /// Returns the findings, those about links before those about members.
  ///
  /// @param writesStalled whether the cluster has been without a working leader for longer than an
  ///     election takes
  public List<Finding> list(boolean writesStalled) {
    List<Finding> found = new ArrayList<>();
    cluster
        .reports()
        .forEach((from, report) -> {
          for (LinkHealth link : report.getLinksList()) {
            if (link.getLargePacketsLost()) {
              found.add(wrongMtuFinding(from, link.getMemberId()));
            }
          }
        });
    health.getBrokenLinksList().forEach(pair -> found.add(brokenLinkFinding(pair)));
    cluster.reports().keySet().forEach(member -> sicknessFinding(member).ifPresent(found::add));
    // An isolated member cannot tell whether the other voters are down. It reports them as
    // unreachable only if their hosts refuse its connections.
    if (health.getSickness() != Sickness.ISOLATED || health.getQuorumRefuses()) {
      for (long voter : cluster.voters()) {
        if (cluster.isLinkBroken(cluster.self(), voter) && !cluster.isRunning(voter)) {
          found.add(unreachableFinding(voter));
        }
      }
    }
    if (writesStalled && health.getSickness() == Sickness.NONE) {
      found.add(writesStalledFinding());
    }
    return found;
  }

  private Finding wrongMtuFinding(long from, long to) {
    String link = names.apply(from) + " to " + names.apply(to);
    return HealthCause.WRONG_MTU.toFinding(
        link, "small packets from " + link + " arrive, and full-size packets are dropped");
  }

  private Finding brokenLinkFinding(MemberPair pair) {
    List<String> ends =
        Stream.of(pair.getOneId(), pair.getOtherId()).map(names::apply).sorted().toList();
    String between = "between " + String.join(" and ", ends);
    return HealthCause.BROKEN_LINK.toFinding(
        String.join(" to ", ends),
        cluster.linkState(pair.getOneId(), pair.getOtherId()) == State.BLOCKED
            ? "heartbeats pass " + between + ", and entries do not"
            : "messages " + between + " do not arrive, although both members are running");
  }

  private Optional<Finding> sicknessFinding(long member) {
    Sickness sickness =
        member == cluster.self() ? health.getSickness() : cluster.reportOf(member).getSickness();
    return switch (sickness) {
      case ISOLATED ->
          memberFinding(
              member,
              HealthCause.MEMBER_CUT_OFF,
              "reaches no quorum; it is cut off, or the other voters are down");
      case LEADER_UNREACHABLE ->
          memberFinding(
              member, HealthCause.MEMBER_CUT_OFF, "does not reach the leader of the others");
      case LOG_STALLED ->
          memberFinding(
              member,
              HealthCause.REPLICATION_STALLED,
              "exchanges heartbeats with the others, but entries do not arrive in time");
      case DISK_STALLED ->
          memberFinding(
              member,
              HealthCause.SLOW_DISK,
              "has not completed the fsync of entries that the others have committed");
      case DISK_FULL ->
          memberFinding(
              member,
              HealthCause.DISK_FULL,
              "has stopped appending entries, and needs %d MiB more free disk space"
                  .formatted(
                      Math.ceilDiv(cluster.reportOf(member).getDisk().getNeededBytes(), 1 << 20)));
      case APPLY_STALLED ->
          memberFinding(
              member,
              HealthCause.APPLY_STALLED,
              "has not applied entries that a quorum has applied");
      // The diagnosis names the cause of starvation, because it can tell CPU throttling from
      // pauses.
      case STARVED, NONE, UNRECOGNIZED -> Optional.empty();
    };
  }

  private Optional<Finding> memberFinding(long member, HealthCause cause, String description) {
    String name = names.apply(member);
    boolean past =
        member == cluster.self()
            ? health.getRecovering()
            : cluster.reportOf(member).getRecovering();
    return Optional.of(cause.toFinding(name, (past ? PAST : "") + name + " " + description));
  }

  private Finding unreachableFinding(long voter) {
    String name = names.apply(voter);
    return HealthCause.MEMBER_UNREACHABLE.toFinding(
        name,
        cluster.refusing().contains(voter)
            ? "the peer port of " + name + " refuses connections"
            : "the other members do not hear " + name + "; it is down, frozen or cut off");
  }

  private Finding writesStalledFinding() {
    long leader = cluster.leader();
    return HealthCause.WRITES_STALLED.toFinding(
        "the cluster",
        leader == 0
            ? "no leader is elected"
            : "the entries of the leader "
                + names.apply(leader)
                + " do not reach a quorum of disks");
  }
}
