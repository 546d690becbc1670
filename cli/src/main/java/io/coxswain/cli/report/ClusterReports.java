package io.coxswain.cli.report;

import io.coxswain.api.admin.DescribeResponse;
import io.coxswain.api.admin.PeerProgress;
import io.coxswain.api.admin.RaftStatus;
import io.coxswain.api.admin.SpaceStatus;
import io.coxswain.api.telemetry.Assessment;
import io.coxswain.client.report.Problem;
import io.coxswain.crd.v1alpha1.BackupStatus;
import io.coxswain.crd.v1alpha1.Condition;
import io.coxswain.crd.v1alpha1.FeatureLevelStatus;
import io.coxswain.crd.v1alpha1.OperationStatus;
import io.coxswain.crd.v1alpha1.StoreTask;
import io.coxswain.crd.v1alpha1.StoreTaskStatus;
import io.coxswain.crd.v1alpha1.VersionStatus;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/// Builds a [ClusterReport] from [Facts], without I/O.
public final class ClusterReports {
  private ClusterReports() {}

  public static ClusterReport of(Facts facts) {
    List<ClusterReport.Member> members = MemberRows.of(facts);
    Boolean available = determineAvailability(facts).orElse(null);
    List<Problem> problems = Problems.of(facts, members, available);
    Optional<DescribeResponse> freshest = facts.freshestResponse();
    return new ClusterReport(
        facts.title(),
        facts.now().truncatedTo(ChronoUnit.SECONDS).toString(),
        available,
        Boolean.TRUE.equals(available) && problems.stream().noneMatch(Problem::harmful),
        freshest
            .map(member -> Long.toHexString(member.getIdentity().getClusterId()))
            .orElse(facts.status().clusterId()),
        freshest.map(member -> member.getRaft().getTerm()).orElse(null),
        featureLevel(facts).orElse(null),
        members,
        SitesReport.of(facts).orElse(null),
        freshest.map(ClusterReports::buildTimingSection).orElse(null),
        buildSpaceSection(facts).orElse(null),
        facts.condition("BackupReady").map(ready -> buildBackupSection(facts, ready)).orElse(null),
        facts.status().standby(),
        facts.status().connection(),
        certificates(facts),
        facts
            .condition("Progressing")
            .map(progressing -> buildOperatorSection(facts, progressing))
            .orElse(null),
        problems);
  }

  /// Determines availability from the leader's response. If the CLI cannot reach the leader, it
  /// uses a follower's response, and if no member responds, the `Available` condition.
  private static Optional<Boolean> determineAvailability(Facts facts) {
    return facts
        .leader()
        .map(leader -> hasQuorum(leader.getRaft()))
        .or(() -> facts.freshestResponse().map(member -> member.getRaft().getLeaderId() != 0))
        .map(hasLeader -> hasLeader && !facts.areWritesStalled())
        .or(() ->
            facts
                .condition("Available")
                .filter(one -> !one.status().equals("Unknown"))
                .map(one -> one.status().equals("True")));
  }

  private static boolean hasQuorum(RaftStatus leader) {
    List<PeerProgress> others =
        leader.getProgressList().stream().filter(peer -> !peer.getLearner()).toList();
    long activeVoters = 1 + others.stream().filter(PeerProgress::getRecentlyActive).count();
    return activeVoters * 2 > others.size() + 1;
  }

  /// Reads the current and supported feature levels from the members' responses, or from the
  /// StoreCluster's status if no member responds.
  private static Optional<ClusterReport.FeatureLevel> featureLevel(Facts facts) {
    Optional<FeatureLevelStatus> recorded =
        Optional.ofNullable(facts.status().version()).map(VersionStatus::featureLevel);
    Optional<Integer> current =
        facts
            .freshestResponse()
            .map(member -> Math.max(1, member.getIdentity().getClusterFeatureLevel()))
            .or(() -> recorded.map(FeatureLevelStatus::current));
    Optional<Integer> supported =
        facts
            .responses()
            .map(member -> Math.max(1, member.getIdentity().getFeatureLevel()))
            .min(Comparator.naturalOrder())
            .or(() -> recorded.map(FeatureLevelStatus::supported));
    Optional<FeatureLevelStatus> pending = recorded.filter(_ -> !current.equals(supported));
    return current.map(level ->
        new ClusterReport.FeatureLevel(
            level,
            supported.orElse(level),
            pending.map(FeatureLevelStatus::raiseAt).orElse(null),
            pending.map(FeatureLevelStatus::message).orElse(null)));
  }

  private static ClusterReport.Timing buildTimingSection(DescribeResponse member) {
    Assessment assessment = member.getAssessment();
    return new ClusterReport.Timing(
        TimeUnit.NANOSECONDS.toMillis(member.getTiming().getCurrent().getHeartbeatNanos()),
        TimeUnit.NANOSECONDS.toMillis(member.getTiming().getCurrent().getElectionNanos()),
        assessment.getPolicy().getAutomatic(),
        assessment.hasTarget() ? assessment.getTarget().getReason() : null);
  }

  private static Optional<ClusterReport.Space> buildSpaceSection(Facts facts) {
    List<SpaceStatus> all = facts.responses().map(DescribeResponse::getSpace).toList();
    return all.stream()
        .min(
            Comparator.comparingLong(
                space -> space.getSettings().getQuotaBytes() - space.getUsedBytes()))
        .map(fullest ->
            new ClusterReport.Space(
                fullest.getUsedBytes(),
                fullest.getSettings().getQuotaBytes(),
                all.stream().mapToLong(SpaceStatus::getDiskFreeBytes).min().orElseThrow(),
                facts.freshestResponse().orElseThrow().getSpace().getAlarmsList().stream()
                    .map(alarm -> alarm.getAlarm().name())
                    .distinct()
                    .toList()));
  }

  private static ClusterReport.Backup buildBackupSection(Facts facts, Condition ready) {
    Optional<BackupStatus> status = Optional.ofNullable(facts.status().backup());
    return new ClusterReport.Backup(
        ready.reason(),
        status.map(BackupStatus::newestAt).orElse(null),
        status.map(BackupStatus::snapshots).orElse(0),
        status.map(BackupStatus::location).orElse(null));
  }

  private static List<ClusterReport.Certificate> certificates(Facts facts) {
    Map<String, Instant> expiries = new TreeMap<>(facts.certificateExpiries());
    facts
        .replies()
        .forEach(reply ->
            reply
                .certificateExpiry()
                .ifPresent(end -> expiries.put("presented by " + reply.member(), end)));
    return expiries.entrySet().stream()
        .sorted(Map.Entry.comparingByValue())
        .map(end -> new ClusterReport.Certificate(end.getKey(), end.getValue().toString()))
        .toList();
  }

  private static ClusterReport.Operator buildOperatorSection(Facts facts, Condition progressing) {
    OperationStatus operation = facts.status().operation();
    return new ClusterReport.Operator(
        progressing.reason(),
        progressing.message(),
        operation == null
            ? null
            : "%s: %s, since %s"
                .formatted(operation.member(), operation.step(), operation.startedAt()),
        facts.tasks().stream().flatMap(task -> describeIfUnfinished(task).stream()).toList());
  }

  private static Optional<String> describeIfUnfinished(StoreTask task) {
    StoreTaskStatus status =
        Objects.requireNonNullElse(task.getStatus(), StoreTaskStatus.UNWRITTEN);
    return status.phase() != null && status.phase().isLast()
        ? Optional.empty()
        : Optional.of(
            "StoreTask %s (%s): %s"
                .formatted(
                    task.getMetadata().getName(),
                    task.getSpec().act(),
                    Objects.requireNonNullElse(status.message(), "waiting for the operator")));
  }
}
