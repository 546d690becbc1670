package io.coxswain.operator.plan.rollout;

import io.coxswain.operator.decision.Decision;
import io.coxswain.operator.decision.Rule;
import io.coxswain.operator.decision.Situation;
import io.coxswain.operator.decision.Step;
import io.coxswain.operator.event.Reason;
import io.coxswain.operator.operation.FeatureLevelSoak;
import io.coxswain.operator.view.ClusterView;
import java.util.Optional;

/// Raises the feature level after the soak time. During the soak this rule returns no decision,
/// because the cluster already matches its spec.
public final class RaiseFeatureLevel implements Rule {
  @Override
  public Optional<Decision> evaluate(Situation situation) {
    ClusterView view = situation.view();
    return FeatureLevelSoak.levelToRaiseTo(view)
        .filter(_ -> FeatureLevelSoak.isRaiseRecorded(view))
        .map(level ->
            new Decision.Act(
                new Step.RaiseFeatureLevel(level),
                Reason.RAISING_FEATURE_LEVEL,
                "raising the feature level to %d; versions that do not support it cannot run this cluster afterwards"
                    .formatted(level)));
  }
}
