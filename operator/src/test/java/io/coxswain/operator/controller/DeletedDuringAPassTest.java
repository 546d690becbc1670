package io.coxswain.operator.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.operator.event.EventWriter;
import io.coxswain.operator.metrics.OperatorMetrics;
import io.coxswain.operator.model.ModelWorld;
import io.coxswain.operator.observe.MemberPoll;
import io.coxswain.operator.observe.NodeWatch;
import io.coxswain.operator.observe.Observer;
import io.coxswain.operator.plan.Planner;
import io.coxswain.operator.resource.Ownership;
import io.coxswain.operator.storeclient.GrpcStoreAdmin;
import io.coxswain.operator.storeclient.MemberDeadlines;
import io.coxswain.operator.view.ClusterNames;
import io.coxswain.operator.view.Platform;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.processing.event.source.inbound.SimpleInboundEventSource;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class DeletedDuringAPassTest {
  private static final ClusterNames NAMES = new ClusterNames("demo", "config");

  @Test
  void isNoTrouble() throws IOException {
    try (HeardLog log = new HeardLog();
        RecordingApiServer server = new RecordingApiServer();
        KubernetesClient client = server.client();
        GrpcStoreAdmin store = new GrpcStoreAdmin(MemberDeadlines.all(Duration.ofSeconds(1)));
        OperatorMetrics metrics = new OperatorMetrics("1.2.3")) {
      server.clusters().add("config", "\"spec\":{\"storage\":{\"size\":\"1Gi\"}}");
      server.before(
          "patch coxswain.dev/storeclusters/status", () -> server.clusters().delete("config"));
      var _ = reconciler(client, store, metrics).reconcile(NAMES);
      assertThat(server.rights()).contains("patch coxswain.dev/storeclusters/status");
      assertThat(log.warningsOfThisThread()).isEmpty();
    }
  }

  private static StoreClusterReconciler reconciler(
      KubernetesClient client, GrpcStoreAdmin store, OperatorMetrics metrics) {
    KubernetesWriter writer = new KubernetesWriter(client);
    ReconcilePass pass =
        new ReconcilePass(
            new ReconcilePass.Tools(
                ModelWorld.SETTINGS,
                new Observer(
                    client,
                    new NodeWatch(client, () -> 0),
                    new MemberPoll(store, Runnable::run),
                    Ownership.WORDS,
                    Clock.systemUTC(),
                    () -> 0,
                    Platform.UPSTREAM),
                new Planner(ModelWorld.SETTINGS),
                writer,
                new StepRunner(writer, store),
                new EventWriter(client, Clock.systemUTC()),
                metrics));
    LeaderWatcher.Listener nobody =
        new LeaderWatcher.Listener() {
          @Override
          public void wake(ClusterNames names) {}

          @Override
          public void forgotten(ClusterNames names) {}
        };
    return new StoreClusterReconciler(
        pass,
        new LeaderWatcher(store::watchLeader, nobody, () -> 0),
        new SimpleInboundEventSource<>("test"),
        metrics);
  }
}
