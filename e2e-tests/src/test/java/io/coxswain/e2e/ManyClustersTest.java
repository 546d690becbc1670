package io.coxswain.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.crd.v1alpha1.StoreCluster;
import io.coxswain.crd.v1alpha1.StoreClusterStatus;
import io.coxswain.harness.SpeedTargets;
import io.coxswain.operator.view.ClusterNames;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Prints the figures of `docs/production.md`. `COXSWAIN_CLUSTERS` says how many there are (1000), `COXSWAIN_REST_MINUTES` how long they are watched at rest (25).
@EndToEnd("One operator manages 1000 clusters of simulated members.")
class ManyClustersTest {
  private static final String NAMESPACE = "many";
  private static final int MEMBERS = 3;
  private static final int ILL = 10;
  private static final int CHANGES = 200;
  private static final Duration PATIENCE = Duration.ofHours(1);
  private static final Duration CHANGE_TARGET = Duration.ofSeconds(1);

  /// Shorter than two timeouts of a call to a silent member.
  private static final Duration CHANGE_BOUND = Duration.ofSeconds(3);

  /// Nobody else has them: the host takes them all for its own.
  private static final String ADDRESSES = "10.66.0.0/16";

  private final int clusters = setting("COXSWAIN_CLUSTERS", 1000);
  private final AtomicInteger addresses = new AtomicInteger();
  private final HttpClient http = HttpClient.newHttpClient();

  private static int setting(String variable, int otherwise) {
    return Optional.ofNullable(System.getenv(variable)).map(Integer::parseInt).orElse(otherwise);
  }

  @Test
  void oneOperatorIsEnough() {
    try (KubernetesClient kubernetes = TestBed.connect();
        PlayedStores stores = new PlayedStores()) {
      route(kubernetes, "replace");
      TestBed.kubectl("create", "namespace", NAMESPACE).ok();
      try (PlayedNode _ = new PlayedNode(kubernetes, NAMESPACE, pod -> settle(stores, pod))) {
        play(kubernetes, stores);
      } finally {
        // Kubernetes needs many minutes for so many objects, and finishes in the background.
        TestBed.kubectl("delete", "namespace", NAMESPACE, "--wait=false");
        route(kubernetes, "delete");
      }
    }
  }

  /// Pods reach the members that this process plays.
  private static void route(KubernetesClient kubernetes, String verb) {
    Commands.run("ip", "route", verb, "local", ADDRESSES, "dev", "lo").ok();
    String node =
        kubernetes
            .nodes()
            .withName("node1")
            .get()
            .getStatus()
            .getAddresses()
            .getFirst()
            .getAddress();
    String host = node.substring(0, node.lastIndexOf('.')) + ".254";
    Commands.run(TestBed.script("enter"), "node1", "ip", "route", verb, ADDRESSES, "via", host)
        .ok();
  }

  /// Gives a pod an address; at those of the ill nobody answers.
  private String settle(PlayedStores stores, Pod pod) {
    int index = addresses.incrementAndGet();
    String address = "10.66.%d.%d".formatted(index >> 8, index & 255);
    ClusterNames cluster = PlayedNode.clusterOf(pod);
    if (!cluster.name().startsWith("ill")) {
      int ordinal = cluster.ordinal(pod.getMetadata().getName()).orElseThrow();
      stores.put(address, new PlayedStores.Place(cluster, ordinal, MEMBERS));
    }
    return address;
  }

  private void play(KubernetesClient kubernetes, PlayedStores stores) {
    var containers = operator(kubernetes).getContainerStatuses();
    long began = System.nanoTime();
    IntStream.range(0, clusters).forEach(index -> create(kubernetes, "c%04d".formatted(index)));
    Await.until(
        "all are ready",
        PATIENCE,
        () -> {
          // Each LIST takes CPU from the controllers that are awaited.
          LockSupport.parkNanos(Duration.ofSeconds(30).toNanos());
          return ready(kubernetes);
        },
        ready -> ready == clusters);
    System.out.printf(
        "%d StoreClusters with %d members each: ready after %d s%n",
        clusters, MEMBERS, seconds(began));

    int minutes = setting("COXSWAIN_REST_MINUTES", 25);
    double before = requests(kubernetes);
    LockSupport.parkNanos(Duration.ofMinutes(minutes).toNanos());
    double perHour = (requests(kubernetes) - before) / clusters * 60 / minutes;
    System.out.printf(
        "API requests of the operator at rest: %.1f per cluster and hour, over %d minutes%n",
        perHour, minutes);

    List<Long> healthy = changes(kubernetes, stores, 1);
    IntStream.range(0, ILL).forEach(index -> create(kubernetes, "ill%d".formatted(index)));
    int all = MEMBERS * (clusters + ILL);
    Await.until("the ill have their pods", PATIENCE, addresses::get, count -> count >= all);
    LockSupport.parkNanos(Duration.ofSeconds(20).toNanos());
    List<Long> beside = changes(kubernetes, stores, 2);
    System.out.printf("from a changed spec to the act: %s%n", text(healthy));
    System.out.printf(
        "the same beside %d clusters whose members are silent: %s%n", ILL, text(beside));
    String memory = memory();
    System.out.printf("memory of the operator: %s MiB%n", memory);
    assertThat(operator(kubernetes).getContainerStatuses())
        .as("the operator has not restarted, as it would if it were OOM-killed")
        .usingRecursiveFieldByFieldElementComparatorOnFields("restartCount")
        .isEqualTo(containers);
    assertThat(perHour).isLessThan(60);
    // A fuller heap means a full collection every few seconds.
    assertThat(metric(kubernetes, "jvm_gc_live_data_size_bytes"))
        .isPositive()
        .isLessThan(0.85 * metric(kubernetes, "jvm_gc_max_data_size_bytes"));
    SpeedTargets.OF_THIS_RUN.atMost(
        "p99 of a spec change beside silent clusters",
        Duration.ofMillis(beside.get(beside.size() * 99 / 100)),
        CHANGE_TARGET,
        CHANGE_BOUND);
  }

  private static void create(KubernetesClient kubernetes, String name) {
    kubernetes
        .resource(StoreUnderTest.manifest(NAMESPACE, name, PlayedNode.spec(MEMBERS)))
        .create();
  }

  private static int ready(KubernetesClient kubernetes) {
    return (int)
        kubernetes.resources(StoreCluster.class).inNamespace(NAMESPACE).list().getItems().stream()
            .map(StoreCluster::getStatus)
            .filter(status ->
                status != null
                    && StoreUnderTest.is(status, "Ready", "True")
                    && StoreUnderTest.is(status, "Progressing", "False"))
            .map(StoreClusterStatus::clusterId)
            .filter(id -> id != null)
            .count();
  }

  /// Milliseconds from the patch of a spec until the members are told, in order.
  private List<Long> changes(KubernetesClient kubernetes, PlayedStores stores, int round) {
    List<Long> millis = new ArrayList<>();
    for (int index = 0; index < Math.min(CHANGES, clusters); index++) {
      String name = "c%04d".formatted(index);
      long start = System.nanoTime();
      String timing =
          "{\"spec\":{\"timing\":{\"mode\":\"Fixed\",\"heartbeatMillis\":%d,\"electionMillis\":2000}}}"
              .formatted(100 + round);
      kubernetes
          .resources(StoreCluster.class)
          .inNamespace(NAMESPACE)
          .withName(name)
          .patch(PatchContext.of(PatchType.JSON_MERGE), timing);
      while (stores.retimedNanos(name) - start < 0 || stores.retimedNanos(name) == 0) {
        LockSupport.parkNanos(1_000_000);
      }
      millis.add((stores.retimedNanos(name) - start) / 1_000_000);
    }
    Collections.sort(millis);
    return millis;
  }

  private static String text(List<Long> millis) {
    return "p50 %d ms, p99 %d ms, most %d ms"
        .formatted(
            millis.get(millis.size() / 2), millis.get(millis.size() * 99 / 100), millis.getLast());
  }

  private static PodStatus operator(KubernetesClient kubernetes) {
    return kubernetes
        .pods()
        .inNamespace(TestBed.OPERATOR_NAMESPACE)
        .list()
        .getItems()
        .getFirst()
        .getStatus();
  }

  /// How many requests the operator has sent to the API server.
  private double requests(KubernetesClient kubernetes) {
    return metric(kubernetes, "coxswain_operator_api_request_duration_seconds_count");
  }

  /// The sum of all series of one of the operator's metrics.
  private double metric(KubernetesClient kubernetes, String name) {
    String address = operator(kubernetes).getPodIP();
    try {
      HttpRequest page =
          HttpRequest.newBuilder(URI.create("http://" + address + ":8080/metrics")).build();
      return http.send(page, BodyHandlers.ofLines())
          .body()
          .filter(line -> line.startsWith(name))
          .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
          .sum();
    } catch (IOException e) {
      throw new java.io.UncheckedIOException(e);
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  private static String memory() {
    return Commands.run(
            TestBed.script("enter"),
            "node1",
            "sh",
            "-c",
            "ps -eo rss,args | awk '/[i]o.coxswain.operator/ {print int($1 / 1024)}'")
        .ok()
        .strip();
  }

  private static long seconds(long sinceNanos) {
    return Duration.ofNanos(System.nanoTime() - sinceNanos).toSeconds();
  }
}
