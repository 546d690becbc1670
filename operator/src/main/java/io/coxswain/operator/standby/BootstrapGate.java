package io.coxswain.operator.standby;

import io.coxswain.api.standby.BootstrapVerdict;
import io.coxswain.api.standby.ReplicatorReport;
import io.coxswain.crd.v1alpha1.StandbySpec;
import io.coxswain.operator.backup.Standbys;
import io.coxswain.operator.decision.Decision;
import io.coxswain.operator.decision.PreviousCondition;
import io.coxswain.operator.event.Reason;
import io.coxswain.operator.view.ClusterView;
import java.time.Duration;
import java.util.Optional;

/// Prevents a recreated cluster of a primary and standby pair from bootstrapping as a second
/// primary. The state of this check is stored in the `ReplicationHealthy` condition between
/// reconciles.
public final class BootstrapGate {
  /// How long to wait for a credentials Secret that is applied together with the StoreCluster.
  private static final Duration SECRET_WAIT_MAX = Duration.ofSeconds(10);

  /// How long to wait while the replicator is starting, which includes pulling its image.
  private static final Duration REPLICATOR_START_MAX = Duration.ofMinutes(3);

  private static final Duration RECHECK = Duration.ofSeconds(2);

  private BootstrapGate() {}

  /// Why the members must not start yet; empty if they may.
  public static Optional<Decision> check(ClusterView view) {
    StandbySpec spec = view.spec().standby();
    if (spec == null
        || view.spec().startsAsStandby()
        || view.hasFormed()
        || !view.pods().isEmpty()) {
      return Optional.empty();
    }
    BootstrapVerdict verdict =
        Standbys.replicatorReport(view)
            .map(ReplicatorReport::getBootstrap)
            .orElse(BootstrapVerdict.NOT_ASKED);
    if (verdict == BootstrapVerdict.REMOTE_EMPTY) {
      return Optional.empty();
    }
    PreviousCondition earlier = PreviousCondition.of(view, "ReplicationHealthy");
    // Once the other cluster has reported data, the bootstrap stays blocked even if that cluster
    // becomes unreachable.
    if (verdict == BootstrapVerdict.REMOTE_HAS_DATA || earlier.hasReason(Reason.REMOTE_HAS_DATA)) {
      return Optional.of(
          new Decision.Blocked(
              Reason.REMOTE_HAS_DATA,
              "the cluster at %s holds data, so this one does not start as a second primary. Delete this StoreCluster, and create it with initialRole: Standby. To start it without that data, remove spec.standby"
                  .formatted(String.join(", ", spec.remoteEndpoints()))));
    }
    Duration waitMax =
        view.sources().secrets().containsKey(spec.credentialsSecretName())
            ? REPLICATOR_START_MAX
            : SECRET_WAIT_MAX;
    // Give up on a response only after the condition has recorded CheckingRemote. Otherwise the
    // status would never report that the cluster started unchecked.
    boolean unanswered =
        earlier.hasReason(Reason.REMOTE_NOT_CHECKED)
            || earlier.hasReason(Reason.BOOTSTRAP_UNCHECKED)
            || (earlier.hasReason(Reason.CHECKING_REMOTE)
                && (verdict == BootstrapVerdict.REMOTE_SILENT || earlier.hasLasted(waitMax)));
    if (!unanswered) {
      return Optional.of(
          new Decision.Wait(
              Reason.CHECKING_REMOTE,
              "checking whether the other cluster of the pair holds data",
              RECHECK));
    }
    return view.annotations().startsAnyway()
        ? Optional.empty()
        : Optional.of(
            new Decision.Blocked(
                Reason.REMOTE_NOT_CHECKED,
                "this cluster could become a second primary, because the cluster at %s has not responded. Check that Secret %s has its credentials (docs/standby.md#a-rebuilt-site). If that cluster is not created yet or is permanently lost, run: %s"
                    .formatted(
                        String.join(", ", spec.remoteEndpoints()),
                        spec.credentialsSecretName(),
                        view.names().startAnywayCommand(view.uid()))));
  }
}
