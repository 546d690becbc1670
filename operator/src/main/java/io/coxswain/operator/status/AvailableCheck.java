package io.coxswain.operator.status;

import io.coxswain.crd.v1alpha1.RestoreSpec;
import io.coxswain.crd.v1alpha1.SiteSpec;
import io.coxswain.operator.assess.FailedEntries;
import io.coxswain.operator.assess.Hibernation;
import io.coxswain.operator.assess.RequiredAuth;
import io.coxswain.operator.assess.SiteConflicts;
import io.coxswain.operator.assess.Sites;
import io.coxswain.operator.assess.membership.CorruptAlarms;
import io.coxswain.operator.assess.membership.Health;
import io.coxswain.operator.assess.membership.QuorumMath;
import io.coxswain.operator.assess.rollout.NewerFormat;
import io.coxswain.operator.assess.volume.Origins;
import io.coxswain.operator.assess.volume.RecreatedVolumes;
import io.coxswain.operator.backup.Imports;
import io.coxswain.operator.backup.Restores;
import io.coxswain.operator.event.Reason;
import io.coxswain.operator.view.ClusterView;
import io.coxswain.operator.view.LeaderView;
import java.util.List;
import java.util.Optional;

/// `Available`: can clients read and write right now?
final class AvailableCheck implements ConditionCheck {
  private static final int MEMBERS_CHARACTERS_MAX = 700;

  @Override
  public String type() {
    return "Available";
  }

  @Override
  public Finding check(StatusInput input) {
    ClusterView view = input.view();
    if (Restores.runningRestore(view).isPresent()) {
      return Finding.ofFalse(
          Reason.RESTORING, "the members are stopped while the cluster is being restored");
    }
    Optional<Finding> isolated = checkIsolation(input);
    if (isolated.isPresent()) {
      return isolated.get();
    }
    Finding found = checkMembers(input);
    if (!found.status().equals("True")) {
      return found;
    }
    return RequiredAuth.withholdsClientObjects(view)
        ? Finding.ofFalse(
            Reason.BOOTSTRAPPING, "the client Service is created when authentication is enabled")
        : checkRole(view).or(() -> checkAuthAwaited(view)).orElse(found);
  }

  private static Optional<Finding> checkAuthAwaited(ClusterView view) {
    return Optional.of(
            Finding.ofFalse(
                Reason.BOOTSTRAPPING,
                "the members serve no application until authentication is enabled"))
        .filter(_ -> RequiredAuth.isAwaitedByLeader(view));
  }

  /// The condition while adopted volumes are checked or have proved to be copies. Members that cannot
  /// start are left to the other checks, which know the remedies.
  private static Optional<Finding> checkIsolation(StatusInput input) {
    ClusterView view = input.view();
    if (!Origins.copies(view).isEmpty()) {
      return Optional.of(Finding.ofFalse(Reason.COPIED_VOLUME, input.decision().text()));
    }
    return view.pods().values().stream()
        .filter(pod -> pod.template().isIsolated() && pod.running() && pod.lastError().isEmpty())
        .findFirst()
        .map(_ ->
            Finding.ofFalse(
                Reason.BOOTSTRAPPING,
                "the members are isolated until they have told the operator which cluster the"
                    + " adopted volumes come from"
                    + UnresponsiveMembers.describeAll(view)
                        .map(silent ->
                            "; not responding: "
                                + truncateMemberList(silent)
                                + ". Data with authentication needs spec.tls; see"
                                + " docs/operations.md#copy-a-cluster")
                        .orElse("")));
  }

  /// The condition for an importing, standby or fenced cluster; empty for one that accepts writes.
  /// A configured standby counts as available, because it is meant to serve only reads and watches.
  private static Optional<Finding> checkRole(ClusterView view) {
    if (Imports.isImporting(view)) {
      return Optional.of(Finding.ofFalse(Reason.IMPORTING, Imports.describe(view)));
    }
    return view.role()
        .flatMap(role ->
            switch (role) {
              case PRIMARY -> Optional.empty();
              case STANDBY -> Optional.of(checkStandby(view));
              case FENCED -> Optional.of(Finding.fenced());
            });
  }

  private static Finding checkStandby(ClusterView view) {
    return view.spec().standby() == null
        ? Finding.ofFalse(
            Reason.REPLICATION_FAILING,
            "another cluster was promoted, and this one is its standby but receives no changes; add"
                + " spec.standby with initialRole: Primary (docs/standby.md)")
        : Finding.ofTrue(
            Reason.STANDBY,
            "the cluster is a standby: it serves serializable reads and watches, and rejects"
                + " writes");
  }

  private Finding checkMembers(StatusInput input) {
    ClusterView view = input.view();
    if (!input.bootstrapped() && view.spec().joinsSites()) {
      return Finding.ofFalse(
          Reason.BOOTSTRAPPING,
          "no member of this site has joined yet; " + input.decision().text());
    }
    if (!input.bootstrapped()) {
      return Finding.ofFalse(
          Reason.BOOTSTRAPPING,
          "not all initial members have joined yet; " + describeMissingMembers(view));
    }
    if (view.spec().hibernates() || Hibernation.isInForce(view)) {
      return Finding.hibernating();
    }
    Optional<String> givenUp = SiteConflicts.describeGivenUpSite(view);
    if (givenUp.isPresent()) {
      return Finding.ofFalse(Reason.SITE_GIVEN_UP, givenUp.get());
    }
    Optional<LeaderView> leader = view.confirmedLeader();
    if (leader.isPresent()) {
      Optional<String> corrupt = CorruptAlarms.describe(view);
      if (corrupt.isPresent()) {
        return Finding.ofFalse(Reason.CORRUPT, corrupt.get());
      }
      Optional<String> full = SpaceUse.describeNoSpaceAlarm(view);
      if (full.isPresent()) {
        return Finding.ofFalse(Reason.SPACE_EXCEEDED, full.get());
      }
      PartialFailures failures = new PartialFailures(view);
      if (failures.hasCause(Reason.WRITES_STALLED)) {
        return Finding.ofFalse(
            Reason.WRITES_STALLED,
            "%s is the leader, but writes do not commit; see docs/runbooks/sick-member.md%s"
                .formatted(leader.get().pod(), failures.describeCauses()));
      }
      Health health = input.health().orElseThrow();
      if (hasClientsButNoMember(view, health)) {
        return Finding.ofFalse(
            Reason.MEMBERS_UNHEALTHY,
            "the other sites have a quorum, but no member of this site is healthy; its clients must"
                + " use another site until one is back");
      }
      return Finding.ofTrue(
          Reason.QUORUM_HEALTHY,
          "%s is the leader; %d of %d voters are healthy"
              .formatted(leader.get().pod(), health.healthyCount(), health.voterCount()));
    }
    if (PlannedStarts.isPlannedOutage(view)) {
      return Finding.ofFalse(
          Reason.MEMBERS_STARTING,
          "the members are starting after a planned stop and have no leader yet");
    }
    // Tolerate one observation without a leader, which may be a lost packet or a leader transfer.
    return view.memory().leaderMissed()
        ? checkWithoutLeader(view)
        : previousFindingIfAvailable(view).orElseGet(() -> checkWithoutLeader(view));
  }

  /// Whether this site is meant to serve clients but has no healthy voter. The result is false for
  /// a tie-breaker site and a leaving site. They have no clients, so their `Available` condition
  /// describes the whole cluster.
  private static boolean hasClientsButNoMember(ClusterView view, Health health) {
    return view.site()
            .filter(site -> site.wantedRole() != SiteSpec.Role.TIE_BREAKER && !site.leaves())
            .isPresent()
        && health.healthyCount() == health.healthyNonLocalCount(view);
  }

  private Optional<Finding> previousFindingIfAvailable(ClusterView view) {
    return Optional.ofNullable(view.status().conditions()).orElse(List.of()).stream()
        .filter(condition -> condition.type().equals(type()) && condition.status().equals("True"))
        .map(condition -> Finding.ofTrue(Reason.QUORUM_HEALTHY, condition.message()))
        .findFirst();
  }

  private static String describeMissingMembers(ClusterView view) {
    return view.podBlockers().isEmpty()
        ? UnresponsiveMembers.describeAll(view)
            .map(silent -> "not responding: " + silent)
            .orElse("see the condition Progressing")
        : Finding.describePodBlockers(view.podBlockers());
  }

  /// Truncates the list of members, so that the remedy still fits in the condition's message.
  private static String truncateMemberList(String members) {
    return members.length() <= MEMBERS_CHARACTERS_MAX
        ? members
        : members.substring(0, MEMBERS_CHARACTERS_MAX) + "...";
  }

  private static String recoveryAdvice(ClusterView view, long responding) {
    if (!Sites.remoteMembers(view).isEmpty()) {
      return "this site may only be cut off from the others, or they may have given it up; see"
          + " docs/sites.md#when-a-site-is-lost";
    }
    return responding == 0
        ? "if all volumes are permanently lost, see docs/runbooks/everything-lost.md"
        : "if they are permanently lost, run: kubectl coxswain recover %s -n %s"
            .formatted(view.names().name(), view.names().namespace());
  }

  private static String describeWayBack(ClusterView view, int voters, long responding) {
    long emptied =
        view.pods().keySet().stream()
            .filter(pod -> RecreatedVolumes.isRecreatedAndEmpty(view, pod))
            .count();
    String advice = recoveryAdvice(view, responding);
    String silent =
        UnresponsiveMembers.describeAll(view)
            .map(AvailableCheck::truncateMemberList)
            .orElse("the other members");
    return voters - emptied < QuorumMath.quorum(voters) && emptied > 0
        ? "too many PVCs were deleted for the quorum to return, unless their PersistentVolumes were retained; do not delete any PVC that is left; missing: %s; %s"
            .formatted(silent, advice)
        : "do not delete any PVC, and bring back %s; %s".formatted(silent, advice);
  }

  private static boolean followsRemoteLeader(ClusterView view) {
    return view.site().isPresent()
        && view.leader().isEmpty()
        && view.pods().keySet().stream()
            .flatMap(pod -> view.report(pod).stream())
            .anyMatch(report ->
                report.membership().members().stream()
                    .anyMatch(member ->
                        member.memberId().equals(report.raft().leaderId())
                            && view.podOf(member).isEmpty()));
  }

  private static Finding checkWithoutLeader(ClusterView view) {
    int voters = Optional.ofNullable(view.status().votingMembers()).orElse(view.pods().size());
    long responding =
        view.answers().values().stream().filter(answer -> answer.response().isPresent()).count()
            + Sites.remoteMembers(view).size()
            - Sites.unresponsiveMembers(view).size();
    long ready = view.pods().keySet().stream().filter(view::isReady).count();
    // The readiness probe is a linearizable read, so a ready pod proves that a quorum exists.
    if (ready > 0 && followsRemoteLeader(view)) {
      return Finding.unknown(
          Reason.UNREACHABLE,
          "the leader is in another site and does not respond to the operator; check the network"
              + " path from the operator to its peer URL");
    }
    if (responding == 0 && ready >= QuorumMath.quorum(voters)) {
      return Finding.unknown(
          Reason.UNREACHABLE,
          "the pods are ready, but no member responds to the operator; check the network path to"
              + " their port 2379");
    }
    Optional<RestoreSpec.FailedEntry> failed = FailedEntries.findReported(view);
    if (failed.isPresent()) {
      return Finding.ofFalse(
          Reason.QUORUM_LOST,
          "members exit with APPLY_FAILED at Raft log entry %d, and new volumes would not help; do not delete any PVC, and follow docs/runbooks/apply-failed.md with failedEntry: %s"
              .formatted(failed.get().index(), FailedEntries.toYaml(failed.get())));
    }
    if (responding < QuorumMath.quorum(voters)) {
      Optional<String> newer = NewerFormat.describe(view);
      if (newer.isPresent()) {
        return Finding.ofFalse(Reason.QUORUM_LOST, newer.get());
      }
      return Finding.ofFalse(
          Reason.QUORUM_LOST,
          "%d of %d voters respond, but a quorum needs %d; %s"
              .formatted(
                  responding,
                  voters,
                  QuorumMath.quorum(voters),
                  describeWayBack(view, voters, responding)));
    }
    return Finding.ofFalse(
        Reason.NO_LEADER,
        "%d of %d voters respond, but there is no confirmed leader%s%s"
            .formatted(
                responding,
                voters,
                UnresponsiveMembers.describeAll(view)
                    .map(silent -> "; not responding: " + silent)
                    .orElse(""),
                new PartialFailures(view).describeCauses()));
  }
}
