package io.coxswain.operator.status;

import io.coxswain.crd.v1alpha1.Condition;
import io.coxswain.crd.v1alpha1.ImportStatus;
import io.coxswain.crd.v1alpha1.SitesStatus;
import io.coxswain.crd.v1alpha1.StandbyStatus;
import io.coxswain.crd.v1alpha1.StoreClusterStatus;
import io.coxswain.crd.v1alpha1.TimingStatus;
import io.coxswain.operator.event.Reason;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Classifies how a new status differs from the stored one. The status is not a metrics stream, so
/// a change in measurements alone need not be written immediately.
public enum StatusChange {
  /// Nothing differs.
  NONE,
  /// Only measurements changed.
  NUMBERS,
  /// The heartbeat assessment became unknown, or harmless findings changed.
  JUDGEMENT,
  /// A change that users or tools may act on.
  MEANINGFUL;

  private static final String MEASURED_CONDITION = "HeartbeatHealthy";

  /// The reason whose message contains the store's size, and so changes with every write.
  private static final String SIZE_IN_MESSAGE = Reason.SPACE_RUNNING_OUT.pascalCase();

  /// Compares two statuses.
  public static StatusChange between(StoreClusterStatus before, StoreClusterStatus after) {
    if (before.equals(after)) {
      return NONE;
    }
    // The first round-trip measurements (echo times) after bootstrap or a leader change are written
    // immediately.
    boolean firstEchoTimes = !hasEchoTimes(before) && hasEchoTimes(after);
    // Tools wait for HeartbeatHealthy, so a change from Unknown is written immediately.
    boolean measuredAgain = isHeartbeatUnknown(before) && !isHeartbeatUnknown(after);
    if (firstEchoTimes
        || measuredAgain
        || !withoutMeasurements(before).equals(withoutMeasurements(after))) {
      return MEANINGFUL;
    }
    return heartbeatAssessment(before).equals(heartbeatAssessment(after)) ? NUMBERS : JUDGEMENT;
  }

  private static boolean isHeartbeatUnknown(StoreClusterStatus status) {
    return conditions(status)
        .anyMatch(one -> one.type().equals(MEASURED_CONDITION) && one.status().equals("Unknown"));
  }

  private static boolean hasEchoTimes(StoreClusterStatus status) {
    return status.timing() != null && status.timing().rtt() != null;
  }

  private static List<String> heartbeatAssessment(StoreClusterStatus status) {
    return Stream.concat(
            conditions(status)
                .filter(condition -> condition.type().equals(MEASURED_CONDITION))
                .map(Condition::status),
            findings(status.timing()).map(finding -> finding.reason() + " " + finding.culprit()))
        .toList();
  }

  private static Stream<Condition> conditions(StoreClusterStatus status) {
    return Optional.ofNullable(status.conditions()).orElse(List.of()).stream();
  }

  private static StoreClusterStatus withoutMeasurements(StoreClusterStatus status) {
    return status
        .with()
        .conditions(
            conditions(status)
                .filter(condition -> !condition.type().equals(MEASURED_CONDITION))
                .map(StatusChange::withoutGeneration)
                .toList())
        .timing(
            Optional.ofNullable(status.timing())
                .map(StatusChange::withoutMeasurements)
                .orElse(null))
        .imported(
            Optional.ofNullable(status.imported())
                .map(StatusChange::withoutMeasurements)
                .orElse(null))
        .standby(
            Optional.ofNullable(status.standby())
                .map(StatusChange::withoutMeasurements)
                .orElse(null))
        .sites(
            Optional.ofNullable(status.sites()).map(StatusChange::withoutMeasurements).orElse(null))
        .build();
  }

  private static SitesStatus withoutMeasurements(SitesStatus status) {
    return status.withExpectedWriteMillis(status.expectedWriteMillis() == null ? null : Map.of());
  }

  private static StandbyStatus withoutMeasurements(StandbyStatus status) {
    return status.withLagSeconds(status.lagSeconds() == null ? null : 0L);
  }

  private static ImportStatus withoutMeasurements(ImportStatus status) {
    return status.withLagRevisions(status.lagRevisions() == null ? null : 0L);
  }

  private static Condition withoutGeneration(Condition condition) {
    return condition
        .withMessage(condition.reason().equals(SIZE_IN_MESSAGE) ? "" : condition.message())
        .withObservedGeneration(null);
  }

  private static TimingStatus withoutMeasurements(TimingStatus timing) {
    return timing
        .with()
        .rtt(null)
        .fsyncP99Micros(null)
        .pauseP99Micros(null)
        .contactGapP999Micros(null)
        .recommended(null)
        .settlesAt(null)
        .findings(
            findings(timing)
                .filter(TimingStatus.Finding::harmful)
                .map(one -> one.withHarmful(true).withSince("").withMessage(""))
                .toList())
        .build();
  }

  /// Sorts the findings, because their order by severity fluctuates between similar members.
  private static Stream<TimingStatus.Finding> findings(@Nullable TimingStatus timing) {
    return Optional.ofNullable(timing).map(TimingStatus::findings).orElse(List.of()).stream()
        .sorted(
            Comparator.comparing(TimingStatus.Finding::reason)
                .thenComparing(TimingStatus.Finding::culprit));
  }
}
