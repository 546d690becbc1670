package io.coxswain.operator.standby;

import io.coxswain.crd.v1alpha1.AuthSpec;
import io.coxswain.operator.backup.Standbys;
import io.coxswain.operator.tenant.TenantPlan;
import io.coxswain.operator.user.InheritedUsers;
import io.coxswain.operator.user.ProvidedPasswords;
import io.coxswain.operator.user.ReplicatedPasswords;
import io.coxswain.operator.view.ClusterView;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Compares a standby's spec with the replicated users and limits, because a promotion applies that
/// spec to them.
public final class SpecDifferences {
  private SpecDifferences() {}

  /// Whether the leader has reported everything that the comparison needs.
  public static boolean areKnown(ClusterView view) {
    return TenantPlan.of(view).isPresent()
        && (!Standbys.rejectsWrites(view) || ReplicatedPasswords.areCompared(view));
  }

  /// Whether the spec differs, if the replicator has to be told; empty if its report is correct.
  public static Optional<Boolean> updateForReplicator(ClusterView view) {
    return Standbys.replicatorReport(view)
        .filter(report -> report.hasSite() && areKnown(view))
        .flatMap(report -> {
          boolean differs = Standbys.rejectsWrites(view) && describe(view).isPresent();
          return differs == report.getSite().getSpecDiffers()
              ? Optional.empty()
              : Optional.of(differs);
        });
  }

  /// Describes how the spec differs from the replicated users and limits; empty if no difference is
  /// known.
  public static Optional<String> describe(ClusterView view) {
    List<String> differences = new ArrayList<>(ProvidedPasswords.problems(view));
    differences.addAll(ReplicatedPasswords.differences(view));
    AuthSpec auth = view.spec().auth();
    if (auth != null) {
      view.lastKnownAuth()
          .ifPresent(store -> differences.addAll(InheritedUsers.differences(auth, store)));
    }
    TenantPlan.of(view).stream()
        .flatMap(plan -> plan.changes().stream())
        .forEach(
            change -> differences.add("a promotion would mean " + TenantPlan.describe(change)));
    return differences.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "this cluster's spec differs from the primary's: %s; give both the same spec.auth, password Secrets and spec.store.prefixLimits"
                .formatted(String.join(", ", differences)));
  }
}
