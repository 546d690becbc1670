package io.coxswain.cli.report;

import io.coxswain.api.admin.DescribeResponse;
import io.coxswain.api.etcd.AlarmType;
import io.coxswain.cli.report.ClusterReport.Member;
import io.coxswain.client.report.Problem;
import io.coxswain.crd.v1alpha1.Condition;
import io.coxswain.crd.v1alpha1.MemberStatus;
import io.coxswain.crd.v1alpha1.StoreCluster;
import io.coxswain.crd.v1alpha1.TimingStatus;
import io.coxswain.operator.assess.membership.CorruptAlarms;
import io.coxswain.operator.event.Reason;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Collects a cluster's problems: unresponsive members, diagnosis findings and unhealthy
/// conditions. A lost quorum comes first, and otherwise causes come before their consequences.
final class Problems {
  /// @param healthyStatus the condition's status in a healthy cluster
  private record WatchedCondition(String type, String healthyStatus, boolean harmful) {}

  private static final List<WatchedCondition> CONDITIONS =
      List.of(
          new WatchedCondition("Available", "True", true),
          new WatchedCondition("SpecAccepted", "True", true),
          new WatchedCondition("VolumesReady", "True", true),
          new WatchedCondition("Degraded", "False", true),
          new WatchedCondition("DataLossPossible", "False", true),
          new WatchedCondition("CertificatesReady", "True", true),
          new WatchedCondition("BackupReady", "True", true),
          new WatchedCondition("ReplicationHealthy", "True", true),
          new WatchedCondition("Stalled", "False", true),
          new WatchedCondition("AuthReady", "True", false),
          new WatchedCondition("TakeoverReady", "True", false),
          new WatchedCondition("SitesHealthy", "True", false),
          new WatchedCondition("TopologyHealthy", "True", false));

  /// Reasons that reflect the user's configuration and are not reported.
  private static final Set<Reason> IGNORED_REASONS =
      Set.of(
          Reason.NO_TLS,
          Reason.NO_AUTH,
          Reason.NO_BACKUP,
          Reason.PLACES_UNKNOWN,
          Reason.TAKEOVER_UNKNOWN);

  /// Reasons that are only warnings, because the state is transient or was requested.
  private static final Set<Reason> WARNING_REASONS =
      Set.of(
          Reason.BOOTSTRAPPING,
          Reason.MEMBERS_STARTING,
          Reason.SEARCHING_BACKUPS,
          Reason.CHECKING_REMOTE,
          Reason.HIBERNATING,
          Reason.RESTORING,
          Reason.IMPORTING,
          Reason.CERTIFICATES_PENDING,
          Reason.RESIZING,
          Reason.MIGRATING_VOLUMES,
          Reason.BACKUP_PENDING,
          Reason.BACKUP_PAUSED,
          Reason.REPLICATION_PENDING,
          Reason.PLAINTEXT_ALLOWED,
          Reason.AUTHORITY_CHANGING,
          Reason.CHANGES_PAUSED);

  private final Facts facts;
  private final boolean withoutQuorum;
  private final List<Problem> found = new ArrayList<>();

  private Problems(Facts facts, @Nullable Boolean available) {
    this.facts = facts;
    this.withoutQuorum =
        Boolean.FALSE.equals(available)
            || facts
                .condition("Available")
                .filter(one -> one.reason().equals(Reason.QUORUM_LOST.pascalCase()))
                .isPresent();
  }

  /// @param available null if the availability is unknown
  static List<Problem> of(Facts facts, List<Member> members, @Nullable Boolean available) {
    Problems problems = new Problems(facts, available);
    problems.addUnresponsiveMembers(members);
    problems.found.addAll(HealthProblems.of(facts, members));
    problems.addFindings();
    problems.addCorruptionAlarms();
    facts
        .responses()
        .flatMap(member -> member.getCertificateFindingsList().stream())
        .map(Problem::of)
        .forEach(problems::addUnlessListed);
    if (Boolean.FALSE.equals(available) && problems.isOutageMissingFromStatus()) {
      problems.addOutage(members);
    }
    CONDITIONS.forEach(problems::addIfUnhealthy);
    facts.resource().ifPresent(problems::addIfUnreconciled);
    facts.resource().flatMap(Exposure::findPlaintextProblem).ifPresent(problems.found::add);
    return problems.found.stream()
        .sorted(
            Comparator.comparing((Problem problem) -> !problem.harmful())
                .thenComparing(
                    problem -> !problem.reason().equals(Reason.QUORUM_LOST.pascalCase())))
        .toList();
  }

  private void add(String reason, String culprit, String evidence, String remedy) {
    found.add(new Problem(reason, culprit, true, null, evidence, "", remedy));
  }

  private void addUnresponsiveMembers(List<Member> members) {
    List<Member> unresponsive =
        members.stream().filter(member -> member.silence() != null).toList();
    boolean onlyFromHere =
        unresponsive.size() == members.size()
            && facts.condition("Available").filter(one -> one.status().equals("True")).isPresent();
    if (onlyFromHere && !unresponsive.isEmpty()) {
      add(
          "NotReachedFromHere",
          "",
          "no member is reachable from this machine (%s); this report shows the last status that the operator wrote"
              .formatted(unresponsive.getFirst().silence()),
          "Check that you have RBAC permission to create pods/portforward and, with TLS, to read"
              + " the cluster's Secrets.");
      return;
    }
    for (Member member : unresponsive) {
      if (facts.isManagedElsewhere(member.name())) {
        addUnresponsiveRemoteMember(member);
        continue;
      }
      if (PlannedWork.isDownAsPlanned(facts, member.name())) {
        continue;
      }
      String termination =
          facts.memberStatuses().stream()
              .filter(status -> status.name().equals(member.name()))
              .map(MemberStatus::lastError)
              .filter(Objects::nonNull)
              .map("; termination message: %s"::formatted)
              .collect(Collectors.joining());
      add(
          "MemberSilent",
          member.name(),
          member.silence() + HealthProblems.peerEvidence(facts, member.name()) + termination,
          troubleshootingAdvice(member.name(), termination));
    }
  }

  private void addUnresponsiveRemoteMember(Member member) {
    found.add(
        new Problem(
            "MemberSilent",
            member.name(),
            !PlannedWork.hasTurn(facts, member.site()),
            null,
            Objects.requireNonNull(member.silence()),
            "",
            "Run the status command in its site, and check the network between the sites."
                + " If the site is permanently lost, see docs/sites.md."));
  }

  private String troubleshootingAdvice(String member, String termination) {
    return facts
        .resource()
        .map(StoreCluster::getMetadata)
        .map(cluster ->
            "If it does not recover, run kubectl describe pod %2$s -n %1$s and kubectl logs %2$s -n %1$s -c store --previous. %3$s"
                .formatted(
                    cluster.getNamespace(), member, recoveryAdvice(cluster, member, termination)))
        .orElse(
            "Check that its process is running and reachable. If it exited, its logs give the"
                + " reason.");
  }

  /// Returns the advice for a member that does not recover. It suggests replacement only where that
  /// helps: replacement adds no memory, and needs a quorum.
  private String recoveryAdvice(ObjectMeta cluster, String member, String termination) {
    if (termination.contains("OOMKilled") || termination.contains("OutOfMemoryError")) {
      return "It ran out of memory: check spec.pod.resources.limits.memory, and Java options in"
          + " spec.pod.env. docs/troubleshooting.md lists the causes.";
    }
    if (termination.contains("[FORMAT_TOO_NEW]")) {
      return "Keep its PVC: it needs the newer version that wrote its data (docs/upgrade.md).";
    }
    return withoutQuorum
        ? "Keep its PVC: the cluster has no quorum."
        : "If its node or disk is permanently lost, run: kubectl coxswain replace %s %s -n %s"
            .formatted(cluster.getName(), member, cluster.getNamespace());
  }

  private void addFindings() {
    Optional<DescribeResponse> freshest = facts.freshestResponse();
    if (freshest.isPresent()) {
      Problem.fromAssessment(freshest.get().getAssessment()).forEach(this::addUnlessListed);
      return;
    }
    Stream.ofNullable(facts.status().timing())
        .flatMap(timing -> Stream.ofNullable(timing.findings()))
        .flatMap(List::stream)
        .forEach(this::addFinding);
  }

  private void addUnlessListed(Problem problem) {
    if (found.stream()
        .noneMatch(one ->
            one.reason().equals(problem.reason()) && one.culprit().equals(problem.culprit()))) {
      found.add(problem);
    }
  }

  private void addFinding(TimingStatus.Finding finding) {
    found.add(
        new Problem(
            finding.reason(),
            finding.culprit(),
            finding.harmful(),
            finding.since(),
            finding.message(),
            "",
            remedy(Reason.ofFinding(finding.reason()))));
  }

  private void addCorruptionAlarms() {
    facts.freshestResponse().stream()
        .flatMap(member -> member.getSpace().getAlarmsList().stream())
        .filter(alarm -> alarm.getAlarm() == AlarmType.CORRUPT)
        .forEach(alarm ->
            add(
                "Corrupt",
                facts
                    .responses()
                    .map(DescribeResponse::getIdentity)
                    .filter(member -> member.getMemberId() == alarm.getMemberID())
                    .map(member -> member.getName())
                    .findFirst()
                    .orElse(Long.toHexString(alarm.getMemberID())),
                "the CORRUPT alarm is active: this member's data differs from that of the other"
                    + " members",
                "Follow "
                    + CorruptAlarms.RUNBOOK
                    + ". The alarm can name the only intact member."));
  }

  private boolean isOutageMissingFromStatus() {
    return facts.condition("Available").filter(one -> one.status().equals("False")).isEmpty();
  }

  private void addOutage(List<Member> members) {
    List<Member> voters =
        members.stream().filter(one -> one.role().matches("leader|voter")).toList();
    long responding = voters.stream().filter(one -> one.silence() == null).count();
    Reason reason = responding * 2 > voters.size() ? Reason.NO_LEADER : Reason.QUORUM_LOST;
    if (reason == Reason.NO_LEADER && facts.areWritesStalled()) {
      add(
          Reason.WRITES_STALLED.pascalCase(),
          "",
          "the cluster has a leader, but its entries do not reach the disks of a quorum",
          remedy(Reason.WRITES_STALLED));
      return;
    }
    add(
        reason.pascalCase(),
        "",
        "%d of %d voters respond, and no leader is in contact with a quorum"
            .formatted(responding, voters.size()),
        remedy(reason));
  }

  private void addIfUnhealthy(WatchedCondition watched) {
    Optional<Condition> bad =
        facts
            .condition(watched.type())
            .filter(one -> !one.status().equals(watched.healthyStatus()));
    if (bad.isEmpty() || found.stream().anyMatch(one -> one.reason().equals(bad.get().reason()))) {
      return;
    }
    Condition condition = bad.get();
    Reason reason = Reason.ofFinding(condition.reason());
    if (!IGNORED_REASONS.contains(reason) && !followsFromLostQuorum(reason)) {
      found.add(
          new Problem(
              condition.reason(),
              "",
              watched.harmful()
                  && !WARNING_REASONS.contains(reason)
                  && !PlannedWork.isExpectedReason(facts, reason),
              condition.lastTransitionTime(),
              condition.message(),
              "",
              remedy(reason)));
    }
  }

  /// Whether the reason is redundant after a reported quorum loss. It would repeat the unresponsive
  /// members, or advise waiting for an election that cannot succeed.
  private boolean followsFromLostQuorum(Reason reason) {
    return (reason == Reason.NO_LEADER || reason == Reason.MEMBER_CRASH_LOOPING)
        && found.stream().anyMatch(one -> one.reason().equals(Reason.QUORUM_LOST.pascalCase()));
  }

  private void addIfUnreconciled(StoreCluster resource) {
    if (!Objects.equals(
        resource.getMetadata().getGeneration(), facts.status().observedGeneration())) {
      found.add(
          new Problem(
              "OperatorSilent",
              "",
              facts.status().conditions() == null,
              null,
              "the operator has not reconciled the current spec",
              "",
              "If this persists, check that the operator is running (kubectl get pods -A -l app.kubernetes.io/name=coxswain-operator) and that its watchNamespaces includes %s."
                  .formatted(resource.getMetadata().getNamespace())));
    }
  }

  /// Returns the remedy from `docs/conditions.md`, with this cluster's name and without Markdown
  /// links.
  private String remedy(Reason reason) {
    String text = reason.nextAction().replaceAll("\\[[^]]+]\\(([^)]+)\\)", "docs/$1");
    return facts
        .resource()
        .map(StoreCluster::getMetadata)
        .map(cluster ->
            text.replace("recover NAME", "recover NAME -n " + cluster.getNamespace())
                .replaceAll("kubectl (?!coxswain)", "$0-n %s ".formatted(cluster.getNamespace()))
                .replaceAll("(?<!delete )NAME", cluster.getName()))
        .orElseGet(() -> text.replace("run kubectl coxswain recover NAME", "recover the quorum"));
  }
}
