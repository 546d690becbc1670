package io.coxswain.operator.operation;

import io.coxswain.crd.v1alpha1.OperationStatus;
import io.coxswain.crd.v1alpha1.ReplacementStatus;
import io.coxswain.operator.assess.volume.LostData;
import io.coxswain.operator.decision.Decision;
import io.coxswain.operator.decision.Step;
import io.coxswain.operator.view.ClusterView;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Tracks the automatic replacement of members that have lost their data.
public final class Replacements {
  private Replacements() {}

  /// The value of `status.lastReplacement` after a decision; null if no member was ever replaced.
  public static @Nullable ReplacementStatus lastReplacement(ClusterView view, Decision decision) {
    return decision instanceof Decision.Act(Step.BeginOperation(var begun), var _, var _)
            && begun.type() == OperationStatus.Type.REPLACE_MEMBER
        ? new ReplacementStatus(
            begun.member(),
            begun.startedAt(),
            LostData.of(view, begun.member()).map(LostData.Loss::code).orElse(""))
        : view.status().lastReplacement();
  }

  /// The running replacement operation. A replacement counts as running until the old member and
  /// its volume are gone.
  public static Optional<OperationStatus> currentReplacement(ClusterView view) {
    return Optional.ofNullable(view.status().operation())
        .filter(operation -> operation.type() == OperationStatus.Type.REPLACE_MEMBER);
  }

  /// The earliest start of the next replacement; empty if it may start immediately.
  public static Optional<Instant> pausedUntil(ClusterView view, Duration pause) {
    return Optional.ofNullable(view.status().lastReplacement())
        .map(last -> Instant.parse(last.startedAt()).plus(pause))
        .filter(view.now()::isBefore);
  }
}
