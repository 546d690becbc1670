package io.coxswain.cli.etcd.analysis;

import io.coxswain.cli.etcd.analysis.Cause.Finding;
import io.coxswain.cli.etcd.evidence.LogEvent;
import io.coxswain.cli.etcd.evidence.LogEvent.Kind;
import io.coxswain.cli.etcd.evidence.Member;
import io.coxswain.cli.etcd.evidence.Metric;
import io.coxswain.cli.etcd.evidence.Observations;
import io.coxswain.cli.etcd.evidence.TimeoutFlags;
import io.coxswain.cli.etcd.evidence.Timeouts;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Runs the rules: first those for causes, then those for symptoms that no cause explains. A
/// warning does not explain a harmful symptom.
public final class Diagnosis {
  private static final int ELECTIONS_MIN = 2;

  /// Rolling restarts also change the leader, so a whole uptime or log needs more changes.
  private static final int TOTAL_ELECTIONS_MIN = 10;

  /// Causes that delay neither heartbeats nor requests.
  private static final Set<Cause> WITHOUT_DELAY =
      Set.of(Cause.SPACE_LOW, Cause.CLOCK_DIFFERENCE, Cause.TIMEOUTS_DIFFER);

  private final Observations cluster;
  private final Timeouts timeouts;
  private final List<Finding> findings = new ArrayList<>();

  private Diagnosis(Observations cluster, Timeouts timeouts) {
    this.cluster = cluster;
    this.timeouts = timeouts;
  }

  /// @param name the cluster's name in the report
  /// @param at the time of the report
  /// @param given the timeouts that the user says the members have
  public static EtcdReport of(String name, String at, Observations cluster, TimeoutFlags given) {
    // The member with the shortest timeout starts the elections.
    Timeouts timeouts =
        cluster.currentMembers().stream()
            .flatMap(member -> member.timeouts().stream())
            .min(Comparator.comparingLong(Timeouts::electionMillis))
            .map(given::applyTo)
            .filter(Timeouts::acceptedByEtcd)
            .orElseGet(() -> given.applyTo(Timeouts.DEFAULT));
    boolean assumed =
        given.electionMillis() == null
            && !cluster.currentMembers().stream().allMatch(Diagnosis::showsElectionTimeout);

    List<Link> links = Link.allOf(cluster);
    DistanceRule distance = new DistanceRule(cluster, links);
    Diagnosis diagnosis = new Diagnosis(cluster, timeouts);
    diagnosis.findings.addAll(LinkRule.find(cluster, links));
    diagnosis.findings.addAll(distance.find(timeouts));
    diagnosis.findings.addAll(SpaceRule.find(cluster));
    diagnosis.findings.addAll(ClockRule.find(cluster));
    cluster.members().forEach(member -> diagnosis.checkMember(member, links));
    distance.findSlowToRespond().stream()
        .filter(one ->
            diagnosis.findings.stream()
                .noneMatch(
                    other -> other.cause() == one.cause() && other.culprit().equals(one.culprit())))
        .forEach(diagnosis.findings::add);
    diagnosis.checkCluster();

    List<Finding> findings =
        diagnosis.findings.stream()
            .sorted(
                Comparator.comparing((Finding one) -> !one.harmful())
                    .thenComparing(Finding::cause)
                    .thenComparing(Finding::culprit))
            .toList();
    return new EtcdReport(
        "etcd",
        name,
        at,
        diagnosis.hasLeader(),
        findings.stream().noneMatch(Finding::harmful),
        Summary.rows(cluster, links),
        findings.stream().map(Finding::toProblem).toList(),
        new Adviser(timeouts, assumed).advise(cluster, findings, distance.votersRoundTrip()),
        Summary.notes(cluster, links, findings),
        null);
  }

  private static boolean showsElectionTimeout(Member member) {
    return member.number(Member.ELECTION).isPresent() && member.timeouts().isPresent();
  }

  private void checkMember(Member member, List<Link> links) {
    List<Finding> own = new ArrayList<>();
    boolean connected =
        links.stream()
            .noneMatch(link -> link.touches(member.name()) && (link.down() || link.outages() > 0));
    Optional<Finding> hung =
        connected ? DiskRule.findHung(member, cluster.members()) : Optional.empty();
    Finding.worseOf(DiskRule.find(member), hung).ifPresent(own::add);
    LoadRule.find(member).ifPresent(own::add);
    HostRule host = new HostRule(member, timeouts);
    // A member that goes down or restarts also stops responding for a while.
    if (member.sample().responds() && member.sample().restarts() == 0) {
      boolean othersStall =
          cluster.members().stream()
              .filter(other -> !other.sample().pings().isEmpty())
              .allMatch(other -> new HostRule(other, timeouts).stalls());
      host.findStalls(othersStall).ifPresent(own::add);
    }
    host.findLateHeartbeats().filter(late -> late.isWorseThanAll(own)).ifPresent(own::add);
    LoadRule.findDefragmentation(member).ifPresent(own::add);
    findings.addAll(own);
  }

  private void checkCluster() {
    List<Finding> delays =
        findings.stream().filter(one -> !WITHOUT_DELAY.contains(one.cause())).toList();
    for (Member member : cluster.members()) {
      LoadRule.findSlowRequests(member)
          .filter(slow -> slow.isWorseThanAll(delays))
          .ifPresent(findings::add);
    }
    if (Boolean.FALSE.equals(hasLeader())) {
      findings.add(
          Cause.NO_LEADER.of(
              "", true, "no member in the input has a leader, so they reject writes"));
    }
    checkElections();
    List<Member> known =
        cluster.currentMembers().stream().filter(Diagnosis::showsElectionTimeout).toList();
    if (known.stream().map(Member::timeouts).distinct().count() > 1) {
      String each =
          known.stream()
              .map(one -> one.name() + " has " + one.timeouts().orElseThrow().flags())
              .collect(Collectors.joining("; "));
      findings.add(Cause.TIMEOUTS_DIFFER.of("", false, each));
    }
  }

  private void checkElections() {
    boolean tight = timeouts.electionMillis() < Timeouts.DEFAULT.electionMillis();
    boolean explained =
        findings.stream().anyMatch(one -> one.harmful() || one.cause() == Cause.MEMBER_RESTARTED);
    Optional<Finding> worst = Optional.empty();
    for (Member member : cluster.members()) {
      boolean sampled = member.sample().scrapes().size() > 1;
      double measured = member.sample().increase().value(Metric.LEADER_CHANGES);
      long logged = member.logged(Kind.ELECTED).stream().map(LogEvent::subject).distinct().count();
      boolean often = measured >= (sampled ? ELECTIONS_MIN : TOTAL_ELECTIONS_MIN);
      if ((often || logged >= TOTAL_ELECTIONS_MIN)
          && member.sample().restarts() == 0
          && (tight || !explained)) {
        String seen =
            "%s saw %s %s"
                .formatted(
                    member.name(),
                    Words.count(often ? measured : logged, "leader change"),
                    often ? Words.period(member) : "in its log");
        Finding found =
            tight
                ? Cause.TIMING_TOO_TIGHT.of(
                    "",
                    true,
                    "%s, at an election timeout of %d ms"
                        .formatted(seen, timeouts.electionMillis()))
                : Cause.FREQUENT_ELECTIONS.of(
                    "",
                    often && sampled,
                    seen + ". Leader transfers, short pauses, jitter and packet loss look alike");
        worst = Finding.worseOf(worst, Optional.of(found));
      }
    }
    worst.ifPresent(findings::add);
  }

  /// Null without metrics. A member that is between two leaders at the last reading does not count
  /// as having none.
  private @Nullable Boolean hasLeader() {
    List<Member> responding =
        cluster.members().stream()
            .filter(member ->
                member.sample().failure().isEmpty()
                    && member.sample().last().has(Metric.HAS_LEADER))
            .toList();
    return responding.isEmpty()
        ? null
        : responding.stream()
            .flatMap(member ->
                member.sample().scrapes().reversed().stream()
                    .limit(member.sample().seconds() > 0 ? 2 : 1))
            .anyMatch(scrape -> scrape.value(Metric.HAS_LEADER) > 0);
  }
}
