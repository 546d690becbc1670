package io.coxswain.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.crd.v1alpha1.StoreClusterStatus;
import io.coxswain.history.RegisterHistory;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

@EndToEnd("A new operator finishes every change that a killed one began.")
class OperatorKilledTest {
  private static final String NAME = "carried-on";
  private static final String LAST_EVENT = "that was all";
  private static final Duration PATIENCE = Duration.ofMinutes(15);

  @Test
  void everyChangeIsCarriedOn() {
    try (KubernetesClient kubernetes = TestBed.connect();
        StoreUnderTest store =
            StoreUnderTest.create(
                kubernetes, TestBed.NAMESPACE, NAME, "replicas: 3\nstorage: {size: 1Gi}")) {
      store.awaitSettled(3);
      CompletableFuture<List<String>> events = watch();
      try (Load load = Load.start(2, store::endpoints)) {
        Map<String, Predicate<StoreClusterStatus>> changes = new LinkedHashMap<>();
        Predicate<StoreClusterStatus> learning = status -> isNumber(1, status.learners());
        changes.put("{\"pod\":{\"labels\":{\"team\":\"blue\"}}}", s -> "2/3".equals(s.ready()));
        changes.put("{\"storage\":{\"size\":\"2Gi\"}}", learning);
        changes.put("{\"replicas\":5}", learning);
        changes.put("{\"replicas\":3}", status -> isNumber(4, status.votingMembers()));
        changes.forEach((spec, halfWay) -> {
          change(store, spec, halfWay, spec.contains("5") ? 5 : 3);
          assertThat(events).as("the watch, after " + spec).isNotDone();
        });

        RegisterHistory history = load.stop();
        assertThat(history.violations()).as(store::describe).isEmpty();
        assertThat(history.acknowledgedWrites()).isPositive();
      }
      store.etcdctl("put", "load/end", LAST_EVENT).ok();
      assertEachOnce(events.join());

      change(store, "{\"replicas\":0}", status -> StoreUnderTest.is(status, "Progressing", "True"));
      store.await("asleep", status -> isNumber(0, status.replicas()));
      change(store, "{\"replicas\":3}", status -> !isNumber(0, status.replicas()), 3);
      assertThat(store.etcdctl("get", "load/end", "--print-value-only").ok().strip())
          .isEqualTo(LAST_EVENT);
    }
  }

  private static boolean isNumber(int wanted, @org.jspecify.annotations.Nullable Integer seen) {
    return Integer.valueOf(wanted).equals(seen);
  }

  /// One etcdctl for the whole story, while every member that it could talk to is replaced.
  private static CompletableFuture<List<String>> watch() {
    String address =
        TestBed.type(
            "kubectl get service %s-client --output jsonpath={.spec.clusterIP}".formatted(NAME));
    List<String> command =
        List.of(
            TestBed.etcdctl(),
            "--endpoints=" + address + ":2379",
            "watch",
            "--rev=1",
            "--prefix",
            "load/");
    return CompletableFuture.supplyAsync(
        () -> Commands.runUntil(command, LAST_EVENT, PATIENCE), Thread::startVirtualThread);
  }

  /// Every register was written with 1, 2, 3 and so on.
  ///
  /// @param printed three lines for each event: what happened, the key, the value
  private static void assertEachOnce(List<String> printed) {
    Map<String, List<Long>> values = new HashMap<>();
    for (int line = 0; line + 3 < printed.size(); line += 3) {
      assertThat(printed.get(line)).isEqualTo("PUT");
      values
          .computeIfAbsent(printed.get(line + 1), _ -> new ArrayList<>())
          .add(Long.parseLong(printed.get(line + 2)));
    }
    assertThat(values).isNotEmpty();
    assertThat(values)
        .allSatisfy((register, heard) ->
            assertThat(heard)
                .as(register)
                .isEqualTo(LongStream.rangeClosed(1, heard.size()).boxed().toList()));
  }

  private static void change(
      StoreUnderTest store, String spec, Predicate<StoreClusterStatus> halfWay, int voters) {
    change(store, spec, halfWay);
    store.awaitSettled(voters);
  }

  private static void change(
      StoreUnderTest store, String spec, Predicate<StoreClusterStatus> halfWay) {
    // Some of these states last for a single reconcile, which polling could miss.
    try (StatusDiary diary = StatusDiary.of(store.resource())) {
      store.patch("{\"spec\":%s}".formatted(spec));
      Await.until(
          "half-way to " + spec,
          StoreUnderTest.PATIENCE,
          () -> diary.firstSeen(halfWay),
          Optional::isPresent);
    }
    TestBed.kubectl(
            "--namespace=" + TestBed.OPERATOR_NAMESPACE,
            "delete",
            "pods",
            "--all",
            "--grace-period=0",
            "--force")
        .ok();
  }

  /// The next release has another version of the store for new StoreClusters.
  @Test
  void itsUpgradeRestartsNobody() {
    try (KubernetesClient kubernetes = TestBed.connect();
        StoreUnderTest store =
            StoreUnderTest.create(
                kubernetes, TestBed.NAMESPACE, "kept", "replicas: 3\nstorage: {size: 1Gi}")) {
      store.awaitSettled(3);
      List<String> before = store.podUids();
      upgrade("99.0.0");
      store.patch(
          "{\"spec\":{\"timing\":{\"mode\":\"Fixed\",\"heartbeatMillis\":150,\"electionMillis\":1500}}}");
      store.await(
          "the new operator at work",
          status ->
              StoreUnderTest.condition(status, "HeartbeatHealthy")
                  .filter(condition -> condition.message().contains("150/1500"))
                  .isPresent());
      store.awaitSettled(3);
      assertThat(store.podUids()).isEqualTo(before);
    } finally {
      upgrade("");
    }
  }

  private static void upgrade(String storeVersion) {
    TestBed.type(
        "helm upgrade coxswain '%s' --namespace %s --reuse-values --set storeImage.tag=%s --wait"
            .formatted(
                TestBed.inRepository("helm/coxswain"), TestBed.OPERATOR_NAMESPACE, storeVersion));
  }

  @Test
  void aNamespaceIsDeletedWithoutTheOperator() {
    String namespace = "left-alone";
    TestBed.kubectl("create", "namespace", namespace).ok();
    try (KubernetesClient kubernetes = TestBed.connect();
        StoreUnderTest store =
            StoreUnderTest.create(
                kubernetes, namespace, "orphan", "replicas: 1\nstorage: {size: 1Gi}")) {
      store.awaitSettled(1);
      operators(0);
      TestBed.kubectl("delete", "namespace", namespace, "--timeout=100s").ok();
    } finally {
      operators(1);
    }
  }

  private static void operators(int replicas) {
    String operator = "--namespace=" + TestBed.OPERATOR_NAMESPACE;
    TestBed.kubectl(operator, "scale", "deployment", "coxswain", "--replicas=" + replicas).ok();
    TestBed.kubectl(operator, "rollout", "status", "deployment", "coxswain", "--timeout=100s").ok();
  }
}
