package io.coxswain.operator.operation;

import io.coxswain.crd.v1alpha1.RecoveryStatus;
import io.coxswain.crd.v1alpha1.RestoreStatus;
import io.coxswain.operator.assess.volume.Origins;
import io.coxswain.operator.backup.Restores;
import io.coxswain.operator.decision.Decision;
import io.coxswain.operator.decision.Step;
import io.coxswain.operator.event.Reason;
import io.coxswain.operator.view.ClusterView;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Computes `status.recoveries`, the recent quorum recoveries. Members read this list at every
/// start, so that none rejoins an abandoned cluster.
public final class Recoveries {
  /// The number of recoveries to keep in the status. Older ones can be dropped, because the members
  /// that they abandoned have had time to be replaced.
  private static final int REMEMBERED_MAX = 4;

  private Recoveries() {}

  /// The recoveries to record after a decision; null if there are none.
  public static @Nullable List<RecoveryStatus> statusAfter(ClusterView view, Decision decision) {
    List<RecoveryStatus> known = new ArrayList<>(view.status().knownRecoveries());
    if (hasQuorumReturned(view)) {
      known.removeLast();
    }
    startedRecovery(view, decision)
        .ifPresent(begun -> {
          known.removeIf(other -> other.lostClusterId().equals(begun.lostClusterId()));
          known.add(begun);
        });
    return known.isEmpty()
        ? null
        : List.copyOf(known.subList(Math.max(0, known.size() - REMEMBERED_MAX), known.size()));
  }

  private static Optional<RecoveryStatus> startedRecovery(ClusterView view, Decision decision) {
    if (decision instanceof Decision.Act(Step.BeginRecovery(var begun), Reason _, String _)) {
      return Optional.of(begun);
    }
    return succeededRestore(decision)
        .flatMap(restore ->
            Optional.ofNullable(view.status().clusterId())
                .map(old ->
                    new RecoveryStatus(old, view.names().pod(0), restore.startedAt(), null, null)));
  }

  /// The restore that this decision marks as succeeded, which abandons the previous cluster.
  static Optional<RestoreStatus> succeededRestore(Decision decision) {
    return decision instanceof Decision.Act(Step.SetRestore(var restore), Reason _, String _)
            && restore.phase() == RestoreStatus.Phase.SUCCEEDED
        ? Optional.of(restore)
        : Optional.empty();
  }

  /// Whether the old cluster has regained its quorum, which cancels a pending recovery. A restore
  /// is never cancelled this way. Nor does an isolated sole member cancel it, which serves nobody.
  private static boolean hasQuorumReturned(ClusterView view) {
    return view.status()
        .openRecovery()
        .filter(open -> !Restores.isRestoreRecovery(view, open))
        .filter(open ->
            view.confirmedLeader()
                .filter(leader -> !Origins.isIsolated(view, leader.pod()))
                .map(leader -> leader.report().clusterId().toString())
                .equals(Optional.of(open.lostClusterId())))
        .isPresent();
  }
}
