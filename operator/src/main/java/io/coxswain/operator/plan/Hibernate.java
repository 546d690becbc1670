package io.coxswain.operator.plan;

import io.coxswain.operator.assess.membership.LastKnownList;
import io.coxswain.operator.decision.Decision;
import io.coxswain.operator.decision.Rule;
import io.coxswain.operator.decision.Situation;
import io.coxswain.operator.decision.Step;
import io.coxswain.operator.event.Reason;
import io.coxswain.operator.view.ClusterView;
import io.coxswain.operator.view.StatefulSetView;
import java.util.List;
import java.util.Optional;

/// Handles `replicas: 0` by stopping all members at once. The member list and the PVCs are kept, so
/// any other replica count resumes the same cluster ([io.coxswain.operator.plan.membership.KeepAPodForEveryMember]).
final class Hibernate implements Rule {
  private static final int REPLICAS_MAX = 9;

  @Override
  public Optional<Decision> evaluate(Situation situation) {
    ClusterView view = situation.view();
    if (!view.spec().hibernates()) {
      return Optional.empty();
    }
    Optional<StatefulSetView> set = view.statefulSet();
    List<String> members = LastKnownList.podNames(view);
    if (set.isPresent() && (!view.bootstrapped() || members.isEmpty())) {
      return Optional.of(
          new Decision.Blocked(
              Reason.BOOTSTRAPPING,
              "replicas: 0 takes effect when all initial members have joined; if they cannot join,"
                  + " delete the StoreCluster"));
    }
    return Optional.of(
        set.filter(present -> present.replicas() > 0)
            .<Decision>map(present ->
                new Decision.Act(
                    new Step.ResizeStatefulSet(present, 0),
                    Reason.HIBERNATING,
                    "hibernating because replicas is 0: stopping %s"
                        .formatted(String.join(", ", members))))
            .orElseGet(() ->
                new Decision.Blocked(
                    Reason.HIBERNATING,
                    members.isEmpty()
                        ? "replicas is 0, so the cluster has not been bootstrapped"
                        : "the cluster is hibernated and the PVCs of %s are kept; to resume, run kubectl scale stc %s --replicas=%d -n %s"
                            .formatted(
                                String.join(", ", members),
                                view.names().name(),
                                roundUpToOdd(members.size()),
                                view.names().namespace()))));
  }

  /// Rounds a member count up to an odd replica count. The member count can be even if a member was
  /// joining or leaving when the cluster hibernated.
  private static int roundUpToOdd(int members) {
    return Math.min(members | 1, REPLICAS_MAX);
  }

  @Override
  public boolean stopsLaterRules() {
    return true;
  }
}
