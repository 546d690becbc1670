package io.coxswain.operator.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.operator.apiserver.RecordingApiServer;
import io.coxswain.operator.event.EventWriter;
import io.coxswain.operator.metrics.OperatorMetrics;
import io.coxswain.operator.model.ModelWorld;
import io.coxswain.operator.plan.Planner;
import io.coxswain.operator.view.ClusterNames;
import io.javaoperatorsdk.operator.processing.event.source.inbound.SimpleInboundEventSource;
import java.io.IOException;
import java.time.Clock;
import org.junit.jupiter.api.Test;

class DeletedDuringAPassTest {
  @Test
  void isNoTrouble() throws IOException {
    try (HeardLog log = new HeardLog();
        ObservedApiServer api = new ObservedApiServer();
        OperatorMetrics metrics = new OperatorMetrics("1.2.3")) {
      RecordingApiServer server = api.server;
      server.clusters().add("config", "\"spec\":{\"storage\":{\"size\":\"1Gi\"}}");
      server.before(
          "patch coxswain.dev/storeclusters/status", () -> server.clusters().delete("config"));
      var _ = reconciler(api, metrics).reconcile(ObservedApiServer.CONFIG);
      assertThat(server.rights()).contains("patch coxswain.dev/storeclusters/status");
      assertThat(log.warningsOfThisThread()).isEmpty();
    }
  }

  private static StoreClusterReconciler reconciler(ObservedApiServer api, OperatorMetrics metrics) {
    KubernetesWriter writer = new KubernetesWriter(api.client);
    ReconcilePass pass =
        new ReconcilePass(
            new ReconcilePass.Tools(
                ModelWorld.SETTINGS,
                api.observer,
                new Planner(ModelWorld.SETTINGS),
                writer,
                new StepRunner(writer, api.store),
                new EventWriter(api.client, Clock.systemUTC()),
                metrics));
    LeaderWatcher.Listener nobody =
        new LeaderWatcher.Listener() {
          @Override
          public void triggerReconcile(ClusterNames names) {}

          @Override
          public void onExpired(ClusterNames names) {}
        };
    return new StoreClusterReconciler(
        pass,
        new LeaderWatcher(api.store::watchLeader, nobody, () -> 0),
        new SimpleInboundEventSource<>("test"),
        metrics);
  }
}
