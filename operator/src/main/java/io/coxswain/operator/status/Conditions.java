package io.coxswain.operator.status;

import io.coxswain.crd.v1alpha1.Condition;
import io.coxswain.crd.v1alpha1.ConditionBuilder;
import io.coxswain.operator.decision.Decision;
import io.coxswain.operator.event.Reason;
import io.coxswain.operator.operation.Operations;
import io.coxswain.operator.view.ClusterView;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Stream;

/// All conditions, in the order in which the status lists them: `Ready` first, and then the
/// detailed conditions.
final class Conditions {
  private static final int MESSAGE_CHARACTERS_MAX = 1024;

  /// The reasons that describe an intended state or a warning. A change to or from one of them
  /// resets `lastTransitionTime`, so that a later fault does not appear older than it is.
  private static final Set<Reason> RESETS_TRANSITION_TIME =
      Set.of(
          Reason.NO_BACKUP,
          Reason.NO_TLS,
          Reason.NO_AUTH,
          Reason.BACKUP_PAUSED,
          Reason.BACKUP_PENDING,
          Reason.HIBERNATING,
          Reason.RESTORING,
          Reason.IMPORTING,
          Reason.SEARCHING_BACKUPS,
          Reason.CHECKING_REMOTE,
          Reason.JOINING_SITES,
          Reason.SITE_SPEC_DIFFERS,
          Reason.MEMBERS_STARTING,
          Reason.SPACE_RUNNING_OUT,
          Reason.WRONG_MTU,
          Reason.BROKEN_LINK,
          Reason.MEMBER_ELSEWHERE);

  private static final List<ConditionCheck> CHECKS =
      List.of(
          new AvailableCheck(),
          new ProgressingCheck(),
          new DegradedCheck(),
          new HeartbeatHealthyCheck(),
          new VolumesReadyCheck(),
          new CertificatesReadyCheck(),
          new AuthReadyCheck(),
          new BackupReadyCheck(),
          new ReplicationHealthyCheck(),
          new TakeoverReadyCheck(),
          new SitesHealthyCheck(),
          new MembersUpToDateCheck(),
          new TopologyHealthyCheck(),
          new DataLossPossibleCheck(),
          new SpecAcceptedCheck(),
          new PausedCheck());

  private static final Comparator<Condition> READY_FIRST =
      Comparator.comparing(condition -> !condition.type().equals("Ready"));

  private Conditions() {}

  static List<Condition> of(StatusInput input) {
    SequencedMap<String, Finding> findings = new LinkedHashMap<>();
    CHECKS.stream()
        .filter(check -> check.appliesTo(input.view()))
        .forEach(check -> findings.put(check.type(), check.check(input)));
    findings.putAll(Summary.of(input, findings));
    Finding ready = Objects.requireNonNull(findings.get("Ready"));
    if (input.decision() instanceof Decision.Converged && !ready.status().equals("True")) {
      // The operator has nothing to do but the cluster is not ready, so show the reason of Ready
      // instead of "Reconciled".
      findings.put("Progressing", Finding.ofFalse(ready.reason(), ready.message()));
    }
    return findings.entrySet().stream()
        .map(finding -> condition(input.view(), finding.getKey(), finding.getValue()))
        .sorted(READY_FIRST)
        .toList();
  }

  /// Returns the previous conditions, with those in `findings` replaced.
  static List<Condition> mergeWithPrevious(
      ClusterView view, SequencedMap<String, Finding> findings) {
    return Stream.concat(
            Optional.ofNullable(view.status().conditions()).orElse(List.of()).stream()
                .filter(condition -> !findings.containsKey(condition.type())),
            findings.entrySet().stream().map(one -> condition(view, one.getKey(), one.getValue())))
        .sorted(READY_FIRST)
        .toList();
  }

  private static Condition condition(ClusterView view, String type, Finding finding) {
    return condition(
        Optional.ofNullable(view.status().conditions()).orElse(List.of()),
        type,
        finding,
        view.generation(),
        view.now());
  }

  /// Builds a condition. Its `lastTransitionTime` changes only with its status, or when a reason in
  /// [#RESETS_TRANSITION_TIME] starts or ends.
  static Condition condition(
      List<Condition> present, String type, Finding finding, long generation, Instant now) {
    Optional<Condition> before =
        present.stream().filter(condition -> condition.type().equals(type)).findFirst();
    return ConditionBuilder.builder()
        .type(type)
        .status(finding.status())
        .reason(finding.reason().pascalCase())
        .message(truncate(finding.message()))
        .observedGeneration(generation)
        .lastTransitionTime(
            before
                .filter(condition -> condition.status().equals(finding.status()))
                .filter(condition -> isSameState(condition.reason(), finding.reason().pascalCase()))
                .map(Condition::lastTransitionTime)
                .orElseGet(() -> Operations.timestamp(now)))
        .build();
  }

  private static boolean isSameState(String before, String now) {
    return before.equals(now)
        || RESETS_TRANSITION_TIME.stream()
            .map(Reason::pascalCase)
            .noneMatch(reason -> reason.equals(before) || reason.equals(now));
  }

  static String truncate(String message) {
    return message.length() <= MESSAGE_CHARACTERS_MAX
        ? message
        : message.substring(0, MESSAGE_CHARACTERS_MAX);
  }
}
