package io.coxswain.operator.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.operator.observe.MemberPoll;
import io.coxswain.operator.observe.NodeWatch;
import io.coxswain.operator.observe.Observer;
import io.coxswain.operator.resource.ConfigMaps;
import io.coxswain.operator.storeclient.GrpcStoreAdmin;
import io.coxswain.operator.storeclient.MemberDeadlines;
import io.coxswain.operator.view.ClusterMemory;
import io.coxswain.operator.view.ClusterNames;
import io.coxswain.operator.view.Platform;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class StoreTaskWatchTest {
  private static final ClusterNames CONFIG = new ClusterNames("demo", "config");
  private static final String STATUS = "patch coxswain.dev/storetasks/status";

  private final RecordingApiServer server = new RecordingApiServer();
  private final KubernetesClient client = server.client();
  private final GrpcStoreAdmin store =
      new GrpcStoreAdmin(MemberDeadlines.all(Duration.ofSeconds(1)));
  private final NodeWatch nodes = new NodeWatch(client, () -> 0);
  private final Observer observer =
      new Observer(
          client,
          nodes,
          new MemberPoll(store, Runnable::run),
          new Observer.Words("hash", ConfigMaps::genesisOf),
          Clock.systemUTC(),
          () -> 0,
          Platform.UPSTREAM);
  private final BlockingQueue<ClusterNames> woken = new LinkedBlockingQueue<>();
  private final StoreTaskWatch watch =
      new StoreTaskWatch(client, observer, woken::add, Clock.systemUTC(), () -> 0);
  private final Runnable check = watch.follow(Optional.of("demo"));

  /// Without an informer each request is checked exactly once per run, on the test's thread.
  StoreTaskWatchTest() throws IOException {
    server.refuse("watch coxswain.dev/storetasks", "forbidden");
  }

  @AfterEach
  void close() {
    watch.close();
    nodes.close();
    store.close();
    client.close();
    server.close();
  }

  private void ask(String spec) {
    server.answer(
        "storetasks",
        """
        {"metadata":{"name":"move","namespace":"demo","uid":"u","resourceVersion":"5",
          "creationTimestamp":"2026-01-01T00:00:00Z"},"spec":%s}
        """
            .formatted(spec));
  }

  @Test
  void aTaskForAClusterThatDoesNotExistIsRejected() {
    ask("{\"cluster\":\"confg\",\"moveLeader\":{}}");
    check.run();
    assertThat(server.sent(STATUS))
        .singleElement()
        .asString()
        .contains("\"Rejected\"", "there is no StoreCluster confg in namespace demo", "\"5\"");
    assertThat(woken).isEmpty();
  }

  @Test
  void oneThatNamesNoClusterIsToldWhatIsWrongWithIt() {
    ask("\"move the leader\"");
    check.run();
    assertThat(server.sent(STATUS)).singleElement().asString().contains("spec.cluster is missing");
  }

  @Test
  void anyOtherWakesThePassOfItsCluster() {
    server.clusters().add("config", "\"spec\":{\"storage\":{\"size\":\"1Gi\"}}");
    ask("{\"cluster\":\"config\",\"moveLeader\":{}}");
    check.run();
    assertThat(woken).containsExactly(CONFIG);
    assertThat(server.sent(STATUS)).isEmpty();
    assertThat(
            observer.observe(CONFIG, _ -> ClusterMemory.EMPTY).orElseThrow().tasks().orElseThrow())
        .hasSize(1);
  }

  @Test
  void aFailedListIsUnknownAndNotEmpty() {
    server.clusters().add("config", "\"spec\":{\"storage\":{\"size\":\"1Gi\"}}");
    assertThat(observer.observe(CONFIG, _ -> ClusterMemory.EMPTY).orElseThrow().tasks())
        .contains(List.of());
    server.refuse("list coxswain.dev/storetasks", 403, "forbidden");
    assertThat(observer.observe(CONFIG, _ -> ClusterMemory.EMPTY).orElseThrow().tasks())
        .isNotPresent();
  }

  @Test
  void theInformerTriggersAReconcileForANewTaskAndForANewBackup() throws InterruptedException {
    server.allow("watch coxswain.dev/storetasks");
    server
        .clusters()
        .add(
            "config",
            "\"spec\":{\"storage\":{\"size\":\"1Gi\"},\"backup\":{\"storage\":{\"claimName\":\"b\"}}}");
    check.run();
    server.announce("storetasks", "ADDED", RequestFeedTest.task("move", 6, "{}"));
    assertThat(woken.poll(30, TimeUnit.SECONDS)).isEqualTo(CONFIG);
    server.announce(
        "storebackups",
        "ADDED",
        """
        {"apiVersion":"coxswain.dev/v1alpha1","kind":"StoreBackup","spec":{"cluster":"config"},\
        "metadata":{"name":"now","namespace":"demo","uid":"b","resourceVersion":"7"}}\
        """);
    assertThat(woken.poll(30, TimeUnit.SECONDS)).isEqualTo(CONFIG);
    // The API server lists no task, so the cached one is stale: a reconcile must not see it.
    assertThat(observer.observe(CONFIG, _ -> ClusterMemory.EMPTY).orElseThrow().tasks())
        .contains(List.of());
  }

  /// Helm upgrades the operator and not the definitions.
  @Test
  void whereTheirDefinitionIsMissingClustersAreLookedAfterAllTheSame() {
    server.clusters().add("config", "\"spec\":{\"storage\":{\"size\":\"1Gi\"}}");
    server.refuse("list coxswain.dev/storetasks", 404, "not found");
    try (HeardLog log = new HeardLog()) {
      check.run();
      check.run();
      assertThat(observer.observe(CONFIG, _ -> ClusterMemory.EMPTY).orElseThrow().tasks())
          .isEmpty();
      assertThat(log.warningsOfThisThread())
          .singleElement()
          .asString()
          .contains("helm/coxswain/crds");
    }
  }
}
