package io.coxswain.operator.plan;

import io.coxswain.crd.v1alpha1.TimingSpec;
import io.coxswain.operator.assess.SiteOwner;
import io.coxswain.operator.decision.Decision;
import io.coxswain.operator.decision.Rule;
import io.coxswain.operator.decision.Situation;
import io.coxswain.operator.decision.Step;
import io.coxswain.operator.event.Reason;
import io.coxswain.operator.storeclient.MemberReport;
import io.coxswain.operator.storeclient.Tuning;
import io.coxswain.operator.view.LeaderView;
import io.coxswain.tempo.Timing;
import java.util.Objects;
import java.util.Optional;

/// Applies `spec.timing` on the leader. The tuning policy is set first, so that automatic tuning
/// does not overwrite the fixed timeouts that follow. The rule also runs while members are
/// unhealthy, because a longer timeout may be the fix.
final class TuneTiming implements Rule {
  @Override
  public Optional<Decision> evaluate(Situation situation) {
    TimingSpec spec = situation.view().spec().wantedTiming();
    return situation
        .view()
        .confirmedLeader()
        .filter(_ -> SiteOwner.isThisSite(situation.view()))
        .map(LeaderView::report)
        .flatMap(leader -> applyPolicy(spec, leader).or(() -> applyFixedTiming(spec, leader)));
  }

  private static Optional<Decision> applyPolicy(TimingSpec spec, MemberReport leader) {
    Tuning.Policy wanted =
        new Tuning.Policy(
            spec.wantedMode() == TimingSpec.Mode.AUTO,
            spec.profile() == TimingSpec.Profile.FAST,
            Objects.requireNonNullElse(spec.minHeartbeatMillis(), 0),
            Objects.requireNonNullElse(spec.maxElectionMillis(), 0));
    return leader
        .tuning()
        .filter(tuning -> !tuning.policy().equals(wanted))
        .map(_ ->
            new Decision.Act(
                new Step.SetTimingPolicy(wanted),
                Reason.TUNING,
                "%s automatic timeout tuning on the leader"
                    .formatted(wanted.automatic() ? "configuring" : "disabling")));
  }

  private static Optional<Decision> applyFixedTiming(TimingSpec spec, MemberReport leader) {
    // Wait for a pending membership change, because a timeout change cannot be pending at the same
    // time.
    if (spec.wantedMode() != TimingSpec.Mode.FIXED
        || spec.heartbeatMillis() == null
        || spec.electionMillis() == null
        || leader.membership().changing()) {
      return Optional.empty();
    }
    Timing current = leader.timing().toMillis();
    Timing wanted =
        new Timing(
            spec.heartbeatMillis(),
            spec.electionMillis(),
            Math.min(current.jitterMillis(), spec.electionMillis()));
    return wanted.equalsIgnoringJitter(current)
        ? Optional.empty()
        : Optional.of(
            new Decision.Act(
                new Step.SetTiming(leader.timing().epoch(), wanted),
                Reason.TUNING,
                "setting the heartbeat interval and election timeout to %s from spec.timing"
                    .formatted(wanted)));
  }
}
