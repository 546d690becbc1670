package io.coxswain.operator.standby;

import io.coxswain.api.standby.BootstrapVerdict;
import io.coxswain.api.standby.ReplicatorReport;
import io.coxswain.crd.v1alpha1.Condition;
import io.coxswain.crd.v1alpha1.StandbySpec;
import io.coxswain.operator.backup.Standbys;
import io.coxswain.operator.decision.Decision;
import io.coxswain.operator.event.Reason;
import io.coxswain.operator.view.ClusterView;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// Prevents a recreated cluster of a primary and standby pair from bootstrapping as a second
/// primary. The state of this check is stored in the `ReplicationHealthy` condition between
/// reconciles.
public final class BootstrapGate {
  /// How long to wait for the other cluster to respond. It allows for a Secret, a DNS name or a
  /// route that is created together with the StoreCluster.
  private static final Duration REMOTE_RESPONSE_TIMEOUT = Duration.ofMinutes(1);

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
        || !view.pods().isEmpty()
        || !Standbys.checksRemote(view)) {
      return Optional.empty();
    }
    BootstrapVerdict verdict =
        Standbys.report(view)
            .map(ReplicatorReport::getBootstrap)
            .orElse(BootstrapVerdict.NOT_ASKED);
    if (verdict == BootstrapVerdict.REMOTE_EMPTY) {
      return Optional.empty();
    }
    // Once the other cluster has reported data, the bootstrap stays blocked even if that cluster
    // becomes unreachable.
    if (verdict == BootstrapVerdict.REMOTE_HAS_DATA
        || transitionTimeOf(view, Reason.REMOTE_HAS_DATA).isPresent()) {
      return Optional.of(
          new Decision.Blocked(
              Reason.REMOTE_HAS_DATA,
              "the cluster at %s holds data, so this one does not start as a second primary. Delete this StoreCluster, and create it with initialRole: Standby. To start it without that data, remove spec.standby"
                  .formatted(String.join(", ", spec.remoteEndpoints()))));
    }
    boolean starting =
        verdict == BootstrapVerdict.NOT_ASKED
            && view.sources().secrets().containsKey(spec.credentialsSecretName());
    Instant deadline =
        transitionTimeOf(view, Reason.CHECKING_REMOTE)
            .orElse(view.now())
            .plus(starting ? REPLICATOR_START_MAX : REMOTE_RESPONSE_TIMEOUT);
    return view.now().isBefore(deadline)
            && transitionTimeOf(view, Reason.BOOTSTRAP_UNCHECKED).isEmpty()
        ? Optional.of(
            new Decision.Wait(
                Reason.CHECKING_REMOTE,
                "checking whether the other cluster of the pair holds data",
                RECHECK))
        : Optional.empty();
  }

  private static Optional<Instant> transitionTimeOf(ClusterView view, Reason reason) {
    return Optional.ofNullable(view.status().conditions()).orElse(List.of()).stream()
        .filter(found ->
            found.type().equals("ReplicationHealthy") && found.reason().equals(reason.pascalCase()))
        .findFirst()
        .map(Condition::lastTransitionTime)
        .map(Instant::parse);
  }
}
