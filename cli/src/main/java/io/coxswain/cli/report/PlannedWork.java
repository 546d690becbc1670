package io.coxswain.cli.report;

import io.coxswain.crd.v1alpha1.MemberStatus;
import io.coxswain.crd.v1alpha1.OperationStatus;
import io.coxswain.operator.event.Reason;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Distinguishes the expected side effects of planned operations from problems.
final class PlannedWork {
  /// How long a member may be unresponsive from the start of an operation on it, such as adding or
  /// removing it, before that counts as a problem.
  private static final Duration OPERATION_MAX = Duration.ofMinutes(3);

  private PlannedWork() {}

  /// Whether a member does not respond because it is starting or stopping as planned.
  static boolean isDownAsPlanned(Facts facts, String member) {
    boolean planned =
        recentOperation(facts).filter(one -> one.member().equals(member)).isPresent()
            || hasReason(facts, "Available", Reason.RESTORING)
            || Stream.of(Reason.MEMBERS_STARTING, Reason.BOOTSTRAPPING, Reason.HIBERNATING)
                .anyMatch(reason -> hasReason(facts, "Degraded", reason));
    return planned
        && facts.memberStatuses().stream()
            .filter(status -> status.name().equals(member))
            .map(MemberStatus::phase)
            .noneMatch(phase ->
                phase == MemberStatus.Phase.RUNNING || phase == MemberStatus.Phase.FAILING);
  }

  /// Whether the site holds the turn, a lock that lets one site at a time stop a member. A stuck
  /// site could hold that lock forever, so it counts only while the `SitesHealthy` condition is
  /// true.
  static boolean hasTurn(Facts facts, @Nullable String site) {
    return SitesReport.of(facts)
            .map(SitesReport::turn)
            .filter(turn -> turn.equals(site))
            .isPresent()
        && facts.condition("SitesHealthy").filter(one -> one.status().equals("True")).isPresent();
  }

  /// Whether a condition has this reason only because a new member is starting.
  static boolean isExpectedReason(Facts facts, Reason reason) {
    return reason == Reason.VOLUMES_PENDING
        && (recentOperation(facts).isPresent()
            || hasReason(facts, "Degraded", Reason.BOOTSTRAPPING));
  }

  private static Optional<OperationStatus> recentOperation(Facts facts) {
    return Optional.ofNullable(facts.status().operation())
        .filter(one -> one.failedJoins() == null)
        .filter(one -> Instant.parse(one.startedAt()).plus(OPERATION_MAX).isAfter(facts.now()));
  }

  private static boolean hasReason(Facts facts, String type, Reason reason) {
    return facts
        .condition(type)
        .filter(one -> one.reason().equals(reason.pascalCase()))
        .isPresent();
  }
}
