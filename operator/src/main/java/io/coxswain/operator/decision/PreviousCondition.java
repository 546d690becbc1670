package io.coxswain.operator.decision;

import io.coxswain.crd.v1alpha1.Condition;
import io.coxswain.operator.event.Reason;
import io.coxswain.operator.view.ClusterView;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// A condition as the previous reconcile wrote it. It survives a restart of the operator, so it can tell how long a state has lasted.
public record PreviousCondition(Optional<Condition> condition, Instant now) {
  public static PreviousCondition of(ClusterView view, String type) {
    return new PreviousCondition(
        Optional.ofNullable(view.status().conditions()).orElse(List.of()).stream()
            .filter(condition -> condition.type().equals(type))
            .findFirst(),
        view.now());
  }

  public boolean hasReason(Reason reason) {
    return condition.filter(found -> found.reason().equals(reason.pascalCase())).isPresent();
  }

  public boolean hasAnyReason(Set<Reason> reasons) {
    return reasons.stream().anyMatch(this::hasReason);
  }

  public boolean hasStatus(String status) {
    return condition.filter(found -> found.status().equals(status)).isPresent();
  }

  public boolean hasLasted(Duration duration) {
    return condition
        .map(Condition::lastTransitionTime)
        .filter(since -> !Instant.parse(since).plus(duration).isAfter(now))
        .isPresent();
  }

  /// Whether a problem must now be reported with the status False. That is the case once the
  /// condition has had the reason `pending` for the whole grace period. A condition that is already
  /// False gets no new grace period, so that restarting the failing component does not hide the
  /// failure.
  public boolean isGracePeriodOver(Reason pending, Duration grace) {
    return hasStatus("False") || (hasReason(pending) && hasLasted(grace));
  }
}
