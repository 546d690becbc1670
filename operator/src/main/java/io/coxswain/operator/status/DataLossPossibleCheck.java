package io.coxswain.operator.status;

import io.coxswain.crd.v1alpha1.RecoveryStatus;
import io.coxswain.operator.backup.Restores;
import io.coxswain.operator.event.Reason;
import io.coxswain.operator.view.ClusterView;
import java.util.List;
import java.util.Optional;

/// `DataLossPossible`: does a quorum recovery or an in-place restore await acknowledgement?
final class DataLossPossibleCheck implements ConditionCheck {
  @Override
  public String type() {
    return "DataLossPossible";
  }

  @Override
  public Finding check(StatusInput input) {
    ClusterView view = input.view();
    List<RecoveryStatus> recoveries = view.status().knownRecoveries();
    if (recoveries.isEmpty()) {
      return Finding.ofFalse(
          Reason.NOTHING_GIVEN_UP, "the cluster has had no quorum recovery or in-place restore");
    }
    RecoveryStatus last = recoveries.getLast();
    String now = Optional.ofNullable(view.status().clusterId()).orElse("");
    boolean open = view.status().openRecovery().isPresent();
    if (!open && view.annotations().acceptedClusterId().equals(Optional.of(now))) {
      return Finding.ofFalse(
          Reason.NOTHING_GIVEN_UP, "the new cluster ID %s was acknowledged".formatted(now));
    }
    String accept =
        open ? "" : ". To acknowledge this, run: " + view.names().acceptClusterIdCommand(now);
    if (Restores.isRestoreRecovery(view, last)) {
      return Finding.ofTrue(
          Reason.RESTORED,
          "cluster %s was restored from a backup at %s; writes after the restore point exist only in the old data%s"
              .formatted(last.lostClusterId(), last.startedAt(), accept));
    }
    if (last.supersededVolumes() != null) {
      return Finding.ofTrue(
          Reason.RESTORED,
          "cluster %s was recovered at %s from the restored volume of %s; writes after that volume's snapshot are lost%s"
              .formatted(last.lostClusterId(), last.startedAt(), last.survivor(), accept));
    }
    return Finding.ofTrue(
        Reason.QUORUM_RECOVERED,
        "%s became the only member at %s, after cluster %s lost its quorum; writes that only the other members had are lost, and clients that saw them must list again%s"
            .formatted(last.survivor(), last.startedAt(), last.lostClusterId(), accept));
  }
}
