package io.coxswain.operator.plan.rollout;

import io.coxswain.crd.v1alpha1.OperationStatus;
import io.coxswain.operator.assess.rollout.NewerFormat;
import io.coxswain.operator.decision.Decision;
import io.coxswain.operator.decision.Step;
import io.coxswain.operator.event.Reason;
import io.coxswain.operator.view.ClusterView;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Blocks every step that would discard a member that exits with `FORMAT_TOO_NEW`, or that member's
/// volume. The exception is a replacement that a StoreTask requests.
public final class NewerFormatGuard {
  private NewerFormatGuard() {}

  /// The decision that replaces the step; empty if the step may run.
  public static Optional<Decision> check(ClusterView view, Decision.Act act) {
    return podDiscardedBy(view, act.step())
        .map(pod -> view.pods().get(pod))
        .filter(NewerFormat::isReported)
        .flatMap(_ -> NewerFormat.describe(view))
        .map(remedy -> new Decision.Blocked(Reason.FORMAT_TOO_NEW, remedy));
  }

  private static Optional<String> podDiscardedBy(ClusterView view, Step step) {
    OperationStatus running = view.status().operation();
    return switch (step) {
      case Step.BeginOperation(OperationStatus operation) when operation.leaving() != null ->
          podUnlessReplacementRequested(operation.member(), operation);
      case Step.RemoveMember removal -> podUnlessReplacementRequested(removal.pod(), running);
      case Step.DeleteVolume deletion ->
          podUnlessReplacementRequested(deletion.volume().pod(), running);
      default -> Optional.empty();
    };
  }

  private static Optional<String> podUnlessReplacementRequested(
      String pod, @Nullable OperationStatus operation) {
    boolean requested =
        operation != null
            && operation.type() == OperationStatus.Type.REPLACE_ON_REQUEST
            && operation.member().equals(pod);
    return requested ? Optional.empty() : Optional.of(pod);
  }
}
