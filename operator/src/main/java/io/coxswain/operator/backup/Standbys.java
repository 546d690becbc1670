package io.coxswain.operator.backup;

import io.coxswain.api.standby.ReplicatorReport;
import io.coxswain.crd.v1alpha1.StandbyStatus;
import io.coxswain.crd.v1alpha1.StandbyStatus.Role;
import io.coxswain.operator.view.AuxiliaryPod;
import io.coxswain.operator.view.ClusterView;
import java.util.Optional;

/// Derives the state of a cluster in a primary-standby pair. Its role is replicated state in the
/// store, and is never derived from the spec.
public final class Standbys {
  private Standbys() {}

  /// The role that the leader reports, or else the last known one.
  public static Optional<Role> role(ClusterView view) {
    return view.confirmedLeader()
        .filter(_ -> view.unexpectedClusterId().isEmpty())
        .map(leader -> leader.report().role())
        .or(() -> Optional.ofNullable(view.status().standby()).map(StandbyStatus::role));
  }

  /// Whether the cluster is known to be a standby or fenced.
  public static boolean rejectsWrites(ClusterView view) {
    return role(view).filter(role -> role != Role.PRIMARY).isPresent();
  }

  /// Whether the operator leaves the users replicated from the other cluster unchanged. That
  /// includes a promoted cluster without `spec.auth`, where removing them would disable
  /// authentication.
  public static boolean inheritsUsers(ClusterView view) {
    return rejectsWrites(view) || (view.spec().standby() != null && view.spec().auth() == null);
  }

  /// Empty if the replicator does not respond.
  public static Optional<ReplicatorReport> report(ClusterView view) {
    return view.helpers()
        .activePod(AuxiliaryPod.REPLICATOR)
        .flatMap(found -> found.report(ReplicatorReport.class));
  }

  /// Why the replicator gives no report.
  public static String unavailableMessage(ClusterView view) {
    return "the replicator is unavailable: "
        + view.helpers().whyUnresponsive(AuxiliaryPod.REPLICATOR, view.names());
  }

  /// Whether the cluster is known to be fenced.
  public static boolean isFenced(ClusterView view) {
    return role(view).equals(Optional.of(Role.FENCED));
  }
}
