package io.coxswain.operator;

import io.coxswain.operator.controller.RbacPermissions;
import io.coxswain.operator.metrics.Metric;
import io.coxswain.operator.metrics.OperatorMetrics;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.extended.leaderelection.LeaderCallbacks;
import io.javaoperatorsdk.operator.api.config.ConfigurationServiceOverrider;
import io.javaoperatorsdk.operator.api.config.LeaderElectionConfigurationBuilder;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Elects the operator replica that reconciles: the holder of a Lease. The other replicas stand by.
///
/// The holder renews the Lease every 2 seconds, and the Lease expires after 15 seconds. The holder
/// exits when it finds another holder, or when renewals have failed for 10 seconds. It checks this
/// only between renewal attempts. If the API server does not respond, an attempt lasts until its
/// requests time out, and the holder exits only after about half a minute. A standby can take over
/// before then, so two replicas may briefly reconcile at once.
///
/// The operators of two Helm releases each have their own Lease, so they can also reconcile at
/// once. Both cases are harmless, because every write carries a precondition.
final class LeaderElection {
  private static final Logger LOG = LoggerFactory.getLogger(LeaderElection.class);

  private final Optional<RbacPermissions.Lease> lease;
  private final String identity;
  private final CompletableFuture<Boolean> elected = new CompletableFuture<>();
  private volatile boolean stopping;

  /// @param lease the Lease to compete for; empty disables leader election
  /// @param identity this replica's holder identity
  LeaderElection(Optional<RbacPermissions.Lease> lease, String identity, OperatorMetrics metrics) {
    this.lease = lease;
    this.identity = identity;
    if (lease.isEmpty()) {
      onElected();
    }
    metrics.gauge(Metric.LEADER, () -> elected.isDone() ? 1 : 0);
  }

  void configure(ConfigurationServiceOverrider overrider) {
    lease.ifPresent(held ->
        overrider.withLeaderElectionConfiguration(
            LeaderElectionConfigurationBuilder.aLeaderElectionConfiguration(held.name())
                .withLeaseNamespace(held.namespace())
                .withIdentity(identity)
                // Disable JOSDK's exit on loss of leadership. It would also end a graceful shutdown
                // before the Lease is released.
                .withExitOnStopLeading(false)
                .withLeaderCallbacks(
                    new LeaderCallbacks(this::onElected, this::onStopLeading, this::logNewLeader))
                .build()));
  }

  /// Runs an action once this replica is the leader, or at once if it already is.
  void whenElected(Runnable action) {
    var _ = elected.thenRun(action);
  }

  /// Announces a deliberate shutdown, so that the end of leadership is not treated as a lost Lease.
  void expectStop() {
    stopping = true;
  }

  /// Releases the Lease if this replica holds it. Renewals and reconciles must have ended.
  void release(KubernetesClient client) {
    lease
        .map(held -> client.leases().inNamespace(held.namespace()).withName(held.name()).get())
        .filter(found ->
            found.getSpec() != null && identity.equals(found.getSpec().getHolderIdentity()))
        .ifPresent(found -> clearHolder(client, found));
  }

  /// Removes the holder from the Lease. The update carries the resourceVersion, so it fails if
  /// another replica has taken the Lease.
  private static void clearHolder(KubernetesClient client, Lease held) {
    held.getSpec().setHolderIdentity(null);
    client.resource(held).update();
    LOG.info("released the leader election Lease");
  }

  private void onElected() {
    elected.complete(true);
  }

  private void onStopLeading() {
    if (!stopping) {
      LOG.error("lost the leader election Lease and is exiting");
      // Halt, because System.exit would run the shutdown hook, which lets reconciles continue.
      Runtime.getRuntime().halt(1);
    }
  }

  /// @param leader the new holder, or null if the Lease was released
  private void logNewLeader(@Nullable String leader) {
    if (identity.equals(leader)) {
      LOG.info("acquired the leader election Lease");
    } else if (leader != null) {
      LOG.atInfo()
          .addKeyValue("lease-holder", leader)
          .log("standing by while another replica holds the Lease");
    }
  }
}
