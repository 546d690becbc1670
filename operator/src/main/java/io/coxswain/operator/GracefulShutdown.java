package io.coxswain.operator;

import com.google.common.util.concurrent.Uninterruptibles;
import io.coxswain.operator.controller.StoreClusterController;
import io.coxswain.operator.observe.ApiErrors;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.Operator;
import io.javaoperatorsdk.operator.api.config.ConfigurationServiceOverrider;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The shutdown hook: waits for the running reconciles, and then releases the Lease.
///
/// If the reconciles do not finish within the timeout, the process exits without releasing the
/// Lease, because a request of an unfinished reconcile may still take effect. The next leader
/// recovers as from a crash.
record GracefulShutdown(
    Operator operator, StoreClusterController controller, LeaderElection election) {
  private static final Logger LOG = LoggerFactory.getLogger(GracefulShutdown.class);

  /// The shutdown timeout. It must be shorter than the chart's `terminationGracePeriodSeconds`. It
  /// must also end before the Lease expires, because Lease renewals stop when the shutdown begins.
  private static final Duration TIMEOUT = Duration.ofSeconds(8);

  static void configure(ConfigurationServiceOverrider overrider) {
    overrider
        // Set JOSDK's timeout so high that the process exits first. When its timeout expires, JOSDK
        // interrupts the reconciles and returns without waiting for them.
        .withReconciliationTerminationTimeout(Duration.ofHours(1))
        .withCloseClientOnStop(false);
  }

  void install() {
    Runtime.getRuntime().addShutdownHook(new Thread(this::stopWithTimeout, "shutdown-hook"));
  }

  private void stopWithTimeout() {
    LOG.info("stopping the operator");
    Thread stopping = Thread.ofPlatform().name("shutdown").start(this::stop);
    Uninterruptibles.joinUninterruptibly(stopping, TIMEOUT);
    if (stopping.isAlive()) {
      LOG.warn("timed out waiting for a reconcile or the API server, so the Lease will expire");
    }
  }

  void stop() {
    election.expectStop();
    operator.stop();
    controller.stopWatchingTasks();
    try {
      election.release(operator.getKubernetesClient());
    } catch (KubernetesClientException failure) {
      LOG.atWarn()
          .addKeyValue("reason", ApiErrors.describe(failure))
          .log("cannot release the leader election Lease, so it will expire");
    }
  }
}
