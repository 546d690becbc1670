package io.coxswain.operator.plan;

import io.coxswain.operator.assess.ByteSize;
import io.coxswain.operator.assess.WantedSpace;
import io.coxswain.operator.decision.Decision;
import io.coxswain.operator.decision.Refusals;
import io.coxswain.operator.decision.Rule;
import io.coxswain.operator.decision.Situation;
import io.coxswain.operator.decision.Step;
import io.coxswain.operator.event.Reason;
import io.coxswain.operator.storeclient.MemberReport;
import io.coxswain.operator.storeclient.SpaceSettings;
import io.coxswain.operator.view.ClusterView;
import java.util.Comparator;
import java.util.Optional;

/// Sends the spec's quota and compaction settings to the members, one at a time. Changing these
/// settings does not update the pod flags, so running members and newly joined ones get the current
/// values from this rule.
final class ConfigureSpace implements Rule {
  @Override
  public Optional<Decision> evaluate(Situation situation) {
    ClusterView view = situation.view();
    SpaceSettings wanted = WantedSpace.of(view);
    return situation.members().keySet().stream()
        .filter(pod -> hasOutdatedSettings(view, pod, wanted))
        .map(pod -> new Step.ConfigureSpace(pod, wanted))
        .min(Comparator.comparing(step -> Refusals.isBackingOff(view, step)))
        .map(step ->
            new Decision.Act(
                step,
                Reason.CONFIGURING,
                "setting the quota of %s to %s and its compaction retention to %s"
                    .formatted(
                        step.pod(),
                        ByteSize.format(wanted.quotaBytes()),
                        wanted.retention().orElseThrow())));
  }

  /// False for a member that does not respond, or whose version does not report these settings.
  private static boolean hasOutdatedSettings(ClusterView view, String pod, SpaceSettings wanted) {
    return view.report(pod)
        .flatMap(MemberReport::space)
        .filter(space -> !space.settings().equals(wanted))
        .isPresent();
  }
}
