package io.coxswain.operator.plan.volume;

import io.coxswain.operator.assess.volume.Origins;
import io.coxswain.operator.assess.volume.TerminatingVolumes;
import io.coxswain.operator.decision.Decision;
import io.coxswain.operator.decision.Rule;
import io.coxswain.operator.decision.Situation;
import io.coxswain.operator.decision.Step;
import io.coxswain.operator.event.Reason;
import io.coxswain.operator.view.ClusterView;
import java.util.Comparator;
import java.util.Optional;

/// Restarts the isolated members once [CheckOrigin] has confirmed all adopted volumes. It restarts
/// them all at once, because none of them serves.
///
/// If [TerminatingVolumeGuard] holds a restart back, the later rules still run, so that a quorum
/// recovery remains possible.
public final class EndIsolation implements Rule {

  @Override
  public Optional<Decision> evaluate(Situation situation) {
    ClusterView view = situation.view();
    if (Origins.needIsolation(view) || view.status().version() == null) {
      return Optional.empty();
    }
    return view.statefulSet()
        .filter(set -> !set.deleting())
        .flatMap(set ->
            set.template().isIsolated()
                ? Optional.of(
                    stepDecision(new Step.UpdateTemplate(set), "ending the members' isolation"))
                : restartNextPod(view));
  }

  private static Optional<Decision> restartNextPod(ClusterView view) {
    return view.pods().values().stream()
        .filter(pod -> pod.template().isIsolated() && !pod.deleting())
        .min(Comparator.comparing(pod -> TerminatingVolumes.holdsNeededCopy(view, pod.name())))
        .map(pod ->
            stepDecision(
                new Step.DeletePod(pod),
                "restarting %s so that it reaches its peers".formatted(pod.name())));
  }

  private static Decision stepDecision(Step step, String message) {
    return new Decision.Act(
        step, Reason.BOOTSTRAPPING, "the adopted volumes are checked; " + message);
  }
}
