package io.coxswain.operator.status;

import io.coxswain.crd.v1alpha1.AuthSpec;
import io.coxswain.crd.v1alpha1.TimingSpec;
import io.coxswain.operator.assess.SiteOwner;
import io.coxswain.operator.assess.Sites;
import io.coxswain.operator.assess.membership.LastKnownList;
import io.coxswain.operator.assess.rollout.NewerFormat;
import io.coxswain.operator.backup.Imports;
import io.coxswain.operator.backup.Restores;
import io.coxswain.operator.backup.Standbys;
import io.coxswain.operator.decision.Decision;
import io.coxswain.operator.decision.PreviousCondition;
import io.coxswain.operator.event.Reason;
import io.coxswain.operator.storeclient.MemberReport;
import io.coxswain.operator.view.ClusterView;
import io.coxswain.operator.view.PodView;
import java.time.Duration;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;

/// Computes `Ready`, `Reconciling` and `Stalled`, following the kstatus convention that Flux reads.
/// Exactly one of the three conditions is true, and all carry the reason of the most severe current
/// problem. `kubectl get stc` shows that reason as `STATUS`.
final class Summary {
  /// Reasons of `Degraded` that mean that a member does not serve.
  static final Set<Reason> MEMBER_FAULTS =
      Set.of(
          Reason.MEMBER_CRASH_LOOPING,
          Reason.FORMAT_TOO_NEW,
          Reason.BELOW_QUORUM_MARGIN,
          Reason.MEMBERS_UNHEALTHY,
          Reason.PODS_HINDERED);

  private static final Set<Reason> OUTAGES =
      Set.of(
          Reason.QUORUM_LOST,
          Reason.NO_LEADER,
          Reason.WRITES_STALLED,
          Reason.UNREACHABLE,
          Reason.SPACE_EXCEEDED,
          Reason.CORRUPT,
          Reason.FENCED,
          Reason.REPLICATION_FAILING);

  /// Outages that never end by themselves.
  private static final Set<Reason> PERMANENT_OUTAGES =
      Set.of(Reason.SPACE_EXCEEDED, Reason.CORRUPT, Reason.FENCED, Reason.REPLICATION_FAILING);

  /// The reasons of repairs, which are reported instead of the fault being repaired.
  private static final Set<Reason> REPAIRS = Set.of(Reason.RECOVERING_QUORUM, Reason.REPLACING);

  /// The reasons that mean that the spec tells the operator to make no changes.
  private static final Set<Reason> STOPPED = Set.of(Reason.HIBERNATING, Reason.CHANGES_PAUSED);

  /// The warnings that a ready cluster can show as its reason. The first one that applies is shown.
  private static final List<Reason> WARNINGS =
      List.of(
          Reason.TWO_PRIMARIES,
          Reason.PRIMARY_NOT_FENCED,
          Reason.BOOTSTRAP_UNCHECKED,
          Reason.SITE_UNREACHABLE,
          Reason.NO_OWNER_SITE,
          Reason.WRONG_MTU,
          Reason.BROKEN_LINK,
          Reason.SPACE_RUNNING_OUT,
          Reason.REPLICATION_FAILING,
          Reason.STANDBY_NOT_FOLLOWING,
          Reason.CERTIFICATE_EXPIRING,
          Reason.BACKUP_STORAGE_FAILING,
          Reason.BACKUP_FAILING,
          Reason.BACKUP_AGENT_DOWN,
          Reason.QUORUM_RECOVERED,
          Reason.RESTORED,
          Reason.SITE_SPEC_DIFFERS,
          Reason.AUTH_KEPT,
          Reason.USERS_INHERITED,
          Reason.PASSWORD_SECRET_UNUSABLE,
          Reason.TAKEOVER_BLOCKED,
          Reason.LIMITS_PENDING,
          Reason.TRANSPORT_NOT_CHOSEN);

  /// How long a fault may last before the cluster counts as `Stalled`, which makes Flux fail a
  /// rollout immediately. Kubernetes tolerates an unreachable node for the same time.
  private static final Duration SELF_HEALING_MAX = Duration.ofMinutes(5);

  /// How long a bootstrap may take before it counts as stuck. The value is the default progress
  /// deadline of a Deployment, which allows for new nodes and image pulls.
  private static final Duration BOOTSTRAP_MAX = Duration.ofMinutes(10);

  /// The conditions that `Ready` requires. The first unmet one is reported.
  private static final List<String> NEEDED =
      List.of("SpecAccepted", "VolumesReady", "Available", "MembersUpToDate");

  /// The reasons that mean that part of the spec has not been applied to the members yet.
  private static final Set<Reason> UNFINISHED =
      EnumSet.of(
          Reason.BOOTSTRAPPING,
          Reason.CONFIGURING,
          Reason.JOINING_SITES,
          Reason.CHANGING_USERS,
          Reason.CHANGING_LIMITS,
          Reason.RESTORING,
          Reason.OBJECTS_REFUSED);

  private static final Set<Reason> NO_CERTIFICATE =
      EnumSet.of(Reason.CERTIFICATE_NOT_ISSUED, Reason.CERTIFICATE_UNUSABLE);

  private final ClusterView view;
  private final Decision decision;
  private final Map<String, Finding> findings;

  /// @param stalled whether a person has to intervene
  private record Verdict(Finding ready, boolean stalled) {}

  private Summary(StatusInput input, Map<String, Finding> findings) {
    this.view = input.view();
    this.decision = input.decision();
    this.findings = findings;
  }

  /// @param findings the other conditions, by type
  static SequencedMap<String, Finding> of(StatusInput input, Map<String, Finding> findings) {
    Verdict verdict = new Summary(input, findings).verdict();
    return of(verdict.ready(), verdict.stalled());
  }

  static SequencedMap<String, Finding> of(Finding ready, boolean stalled) {
    boolean done = ready.status().equals("True");
    Finding no = Finding.ofFalse(ready.reason(), ready.message());
    Finding yes = Finding.ofTrue(ready.reason(), ready.message());
    SequencedMap<String, Finding> summary = new LinkedHashMap<>();
    summary.put("Ready", ready);
    summary.put("Reconciling", done || stalled ? no : yes);
    summary.put("Stalled", stalled ? yes : no);
    return summary;
  }

  private Verdict verdict() {
    if (Restores.runningRestore(view).isPresent()
        || decision.conditionReason() == Reason.COPIED_VOLUME
        || decision.conditionReason() == Reason.SEARCHING_BACKUPS
        || (view.statefulSet().isEmpty() && NO_CERTIFICATE.contains(decision.conditionReason()))) {
      // Each of these is the cause of any missing volumes and members.
      return notReadyVerdict(decisionFinding());
    }
    return checkOutage()
        .or(this::checkMemberFault)
        .or(this::checkUnmanagedMember)
        .or(this::checkStuckBootstrap)
        .or(() -> firstUnmetRequirement().map(this::notReadyVerdict))
        .orElseGet(() -> new Verdict(readyFinding(), false));
  }

  private Optional<Verdict> checkOutage() {
    Finding available = finding("Available");
    if (!OUTAGES.contains(available.reason())) {
      return Optional.empty();
    }
    PreviousCondition earlier = PreviousCondition.of(view, "Available");
    boolean permanent =
        PERMANENT_OUTAGES.contains(available.reason())
            || (available.reason() == Reason.QUORUM_LOST && CrashLoops.arePreventingQuorum(view))
            || (available.reason() == Reason.QUORUM_LOST && NewerFormat.describe(view).isPresent())
            || (earlier.hasAnyReason(OUTAGES) && earlier.hasLasted(SELF_HEALING_MAX));
    return Optional.of(faultVerdict(available, permanent));
  }

  private Optional<Verdict> checkMemberFault() {
    Finding degraded = finding("Degraded");
    if (!MEMBER_FAULTS.contains(degraded.reason())) {
      return Optional.empty();
    }
    PreviousCondition earlier = PreviousCondition.of(view, "Degraded");
    boolean permanent =
        degraded.reason() == Reason.MEMBER_CRASH_LOOPING
            || degraded.reason() == Reason.FORMAT_TOO_NEW
            || (earlier.hasAnyReason(MEMBER_FAULTS) && earlier.hasLasted(SELF_HEALING_MAX));
    return Optional.of(faultVerdict(degraded, permanent));
  }

  /// Reports a member that no StoreCluster manages as `Stalled`. The operator never removes such a
  /// member, so a user must intervene.
  private Optional<Verdict> checkUnmanagedMember() {
    return Optional.of(finding("Degraded"))
        .filter(degraded ->
            degraded.reason() == Reason.MEMBER_ELSEWHERE && decision instanceof Decision.Converged)
        .map(degraded -> faultVerdict(degraded, true));
  }

  /// Reports a bootstrap that has exceeded its deadline. Restores and imports are exempt, because
  /// they can take arbitrarily long before the members start.
  private Optional<Verdict> checkStuckBootstrap() {
    PreviousCondition earlier = PreviousCondition.of(view, "Available");
    boolean empty = view.status().restore() == null && view.status().imported() == null;
    return Optional.of(finding("Available"))
        .filter(available -> available.reason() == Reason.BOOTSTRAPPING && empty && !isBlocked())
        .filter(_ -> earlier.hasReason(Reason.BOOTSTRAPPING) && earlier.hasLasted(BOOTSTRAP_MAX))
        .map(available -> faultVerdict(available, true));
  }

  /// @param permanent whether the fault is unlikely to resolve itself
  private Verdict faultVerdict(Finding fault, boolean permanent) {
    if (REPAIRS.contains(decision.conditionReason())) {
      return notReadyVerdict(decisionFinding());
    }
    return isBlocked() && !decision.text().equals(fault.message())
        ? notReadyVerdict(
            Finding.ofFalse(fault.reason(), decision.text() + "; also, " + fault.message()))
        : new Verdict(
            Finding.ofFalse(fault.reason(), fault.message()),
            permanent && !(decision instanceof Decision.Act));
  }

  /// The first part of the spec that is not met yet.
  private Optional<Finding> firstUnmetRequirement() {
    if (isBlocked() && !STOPPED.contains(decision.conditionReason())) {
      return Optional.of(decisionFinding());
    }
    return NEEDED.stream()
        .map(this::finding)
        .filter(
            finding -> !finding.status().equals("True") && finding.reason() != Reason.HIBERNATING)
        .findFirst()
        .map(this::explainPendingVolumes)
        .or(() -> isStillApplyingSpec() ? Optional.of(decisionFinding()) : Optional.empty())
        .or(this::checkMissingMembers)
        .or(this::checkPendingUsers);
  }

  /// Keeps a cluster from becoming ready before its users exist and authentication is as the spec
  /// says. A cluster that is ready stays so while its users are unknown, as during an election.
  private Optional<Finding> checkPendingUsers() {
    AuthSpec auth = view.spec().auth();
    if (auth == null
        || view.spec().hibernates()
        || Standbys.rejectsWrites(view)
        || Imports.isImporting(view)
        || PreviousCondition.of(view, "Ready").hasStatus("True")) {
      return Optional.empty();
    }
    Finding users = finding("AuthReady");
    boolean pending =
        switch (users.reason()) {
          case USERS_PENDING, USER_EXISTS, PASSWORD_SECRET_UNUSABLE -> true;
          // Authentication is still off. Wait for the owner site to enable it, unless the owner's
          // spec differs from this one.
          case NO_AUTH ->
              auth.judgesCallers()
                  && findings.values().stream()
                      .noneMatch(one -> one.reason() == Reason.SITE_SPEC_DIFFERS);
          default -> false;
        };
    return pending
        ? Optional.of(Finding.ofFalse(Reason.CHANGING_USERS, users.message()))
        : Optional.empty();
  }

  /// Reports an unbound PVC under the reason of the change in progress, because a new member's PVC
  /// is always unbound at first.
  private Finding explainPendingVolumes(Finding unmet) {
    return unmet.reason() == Reason.VOLUMES_PENDING && !(decision instanceof Decision.Converged)
        ? Finding.ofFalse(decision.conditionReason(), decision.text() + "; " + unmet.message())
        : unmet;
  }

  private Optional<Finding> checkMissingMembers() {
    List<String> starting =
        view.names().pods(view.spec().wantedReplicas()).stream()
            .filter(pod -> !view.isReady(pod))
            .toList();
    long serving = view.pods().values().stream().filter(PodView::ready).count();
    if (membersMatchSpec(view) && starting.isEmpty() && serving == view.spec().wantedReplicas()) {
      return Optional.empty();
    }
    if (!(decision instanceof Decision.Converged)) {
      return Optional.of(decisionFinding());
    }
    return Optional.of(
        Finding.ofFalse(
            Reason.MEMBERS_STARTING,
            starting.isEmpty()
                ? "waiting for the members and their pods to match the spec"
                : "waiting for %s to become ready".formatted(String.join(", ", starting))));
  }

  private Finding readyFinding() {
    return WARNINGS.stream()
        .flatMap(reason -> findings.values().stream().filter(one -> one.reason() == reason))
        .findFirst()
        .map(warning -> Finding.ofTrue(warning.reason(), warning.message()))
        .or(this::checkLateHeartbeats)
        .orElseGet(() ->
            decision instanceof Decision.Converged
                ? idleFinding()
                : Finding.ofTrue(decision.conditionReason(), decision.text()));
  }

  private Finding idleFinding() {
    Finding available = finding("Available");
    return available.reason() == Reason.STANDBY
        ? available
        : Finding.ofTrue(Reason.RECONCILED, "the cluster matches its spec");
  }

  /// Warns if `HeartbeatHealthy` has been False for five minutes. Shorter periods are ignored,
  /// because timeout tuning resolves most harmful findings within seconds.
  private Optional<Finding> checkLateHeartbeats() {
    PreviousCondition earlier = PreviousCondition.of(view, "HeartbeatHealthy");
    return Optional.of(finding("HeartbeatHealthy"))
        .filter(heartbeats -> heartbeats.status().equals("False"))
        .filter(_ -> earlier.hasStatus("False") && earlier.hasLasted(SELF_HEALING_MAX))
        .map(heartbeats ->
            Finding.ofTrue(
                heartbeats.reason(),
                "the cluster matches its spec, but HeartbeatHealthy has been False for more than"
                    + " five minutes; its message names the cause"));
  }

  private Verdict notReadyVerdict(Finding why) {
    return new Verdict(why, isBlocked());
  }

  /// Whether the decision needs a user's intervention. Hibernation does not, even while its last
  /// pods are stopping.
  private boolean isBlocked() {
    return decision instanceof Decision.Blocked && decision.conditionReason() != Reason.HIBERNATING;
  }

  private Finding decisionFinding() {
    return Finding.ofFalse(decision.conditionReason(), decision.text());
  }

  private Finding finding(String type) {
    return Objects.requireNonNull(findings.get(type));
  }

  /// Whether part of the spec is still being applied. Fixed timeouts count until they take effect.
  /// Automatic tuning does not count, because it never finishes.
  private boolean isStillApplyingSpec() {
    Reason doing = decision.conditionReason();
    boolean fixed = view.spec().wantedTiming().wantedMode() == TimingSpec.Mode.FIXED;
    return UNFINISHED.contains(doing)
        || (view.site().isPresent() && SiteOwner.name(view).isEmpty())
        || NO_CERTIFICATE.contains(doing)
        || (fixed && doing == Reason.TUNING)
        // Ready stays False while the operator waits to retry a step that the store rejected.
        || (doing == Reason.WAITING_FOR_STORE
            && PreviousCondition.of(view, "Ready").hasStatus("False"));
  }

  private static boolean membersMatchSpec(ClusterView view) {
    if (view.spec().hibernates()) {
      return view.pods().isEmpty();
    }
    Set<String> wanted = Set.copyOf(view.names().pods(view.spec().wantedReplicas()));
    // The member list is unknown during a leader change, so fall back to the last known one.
    return view.membership()
        .map(_ ->
            view.membersByPod().keySet().equals(wanted)
                && Sites.unmanagedMembers(view).isEmpty()
                && view.membersByPod().values().stream().noneMatch(MemberReport.Listed::learner))
        .orElseGet(() ->
            Set.copyOf(LastKnownList.podNames(view)).equals(wanted)
                && Objects.requireNonNullElse(view.status().learners(), 0) == 0);
  }
}
