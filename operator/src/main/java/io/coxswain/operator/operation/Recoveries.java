package io.coxswain.operator.operation;

import io.coxswain.crd.v1alpha1.RecoveryStatus;
import io.coxswain.crd.v1alpha1.RestoreStatus;
import io.coxswain.operator.backup.Restores;
import io.coxswain.operator.decision.Decision;
import io.coxswain.operator.decision.Step;
import io.coxswain.operator.event.Reason;
import io.coxswain.operator.view.ClusterView;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Quorums that were recovered, as status remembers them. Members are told of all of them at each start, so that
/// nobody goes on with a cluster that was given up.
public final class Recoveries {
  /// Whoever has data of an earlier one had time to be cleaned up.
  private static final int REMEMBERED_MAX = 4;

  private Recoveries() {}

  /// What status says of them after a decision; null: there were none.
  public static @Nullable List<RecoveryStatus> after(ClusterView view, Decision decision) {
    List<RecoveryStatus> known = new ArrayList<>(view.status().knownRecoveries());
    if (isNeedless(view)) {
      known.removeLast();
    }
    begun(view, decision)
        .ifPresent(begun -> {
          known.removeIf(other -> other.lostClusterId().equals(begun.lostClusterId()));
          known.add(begun);
        });
    return known.isEmpty()
        ? null
        : List.copyOf(known.subList(Math.max(0, known.size() - REMEMBERED_MAX), known.size()));
  }

  private static Optional<RecoveryStatus> begun(ClusterView view, Decision decision) {
    if (decision instanceof Decision.Act(Step.BeginRecovery(var begun), Reason _, String _)) {
      return Optional.of(begun);
    }
    return restored(decision)
        .flatMap(restore ->
            Optional.ofNullable(view.status().clusterId())
                .map(old ->
                    new RecoveryStatus(old, view.names().pod(0), restore.startedAt(), null)));
  }

  /// The restore for which this decision gives up the cluster before.
  static Optional<RestoreStatus> restored(Decision decision) {
    return decision instanceof Decision.Act(Step.SetRestore(var restore), Reason _, String _)
            && restore.phase() == RestoreStatus.Phase.SUCCEEDED
        ? Optional.of(restore)
        : Optional.empty();
  }

  /// Enough members are back: nothing has to be given up. A restore gives the cluster up in any case.
  private static boolean isNeedless(ClusterView view) {
    return view.status()
        .openRecovery()
        .filter(open -> !Restores.isOf(view, open))
        .filter(open ->
            view.confirmedLeader()
                .map(leader -> leader.report().clusterId().toString())
                .equals(Optional.of(open.lostClusterId())))
        .isPresent();
  }
}
