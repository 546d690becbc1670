package io.coxswain.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.crd.v1alpha1.MemberStatus;
import io.coxswain.crd.v1alpha1.ReplacementStatus;
import io.coxswain.crd.v1alpha1.StoreClusterStatus;
import io.coxswain.history.RegisterHistory;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Needs three nodes: `COXSWAIN_TESTBED_NODES=3 e2e-tests/run NodesTest`.
@EndToEnd("On three nodes, members survive drains, the loss of a node and a change of zone.")
class NodesTest {
  private static final String OUT_OF_SERVICE = "node.kubernetes.io/out-of-service";
  private static final Duration PATIENCE = Duration.ofMinutes(6);

  private final KubernetesClient kubernetes = TestBed.connect();
  private final List<String> nodes =
      kubernetes.nodes().list().getItems().stream()
          .map(node -> node.getMetadata().getName())
          .toList();

  @BeforeEach
  void threeNodes() {
    assertThat(nodes)
        .as("start the test bed with COXSWAIN_TESTBED_NODES=3")
        .hasSizeGreaterThanOrEqualTo(3);
  }

  @AfterEach
  void mend() {
    for (String node : nodes) {
      TestBed.kubectl("uncordon", node).ok();
      TestBed.kubectl("taint", "node", node, OUT_OF_SERVICE + "-");
      link(node, "up");
    }
    Await.until(
        "all nodes are back",
        PATIENCE,
        () -> kubernetes.nodes().list().getItems(),
        all -> all.stream().allMatch(NodesTest::isReady));
    kubernetes.close();
  }

  private static boolean isReady(Node node) {
    return node.getStatus().getConditions().stream()
        .anyMatch(found -> found.getType().equals("Ready") && found.getStatus().equals("True"));
  }

  private static void link(String node, String state) {
    Commands.run(TestBed.script("enter"), "control", "ip", "link", "set", node, state).ok();
  }

  private static MemberStatus leader(StoreClusterStatus status) {
    String name = Objects.requireNonNull(status.leader()).name();
    return members(status).stream()
        .filter(member -> member.name().equals(name))
        .findFirst()
        .orElseThrow();
  }

  private static List<MemberStatus> members(StoreClusterStatus status) {
    return Objects.requireNonNull(status.members());
  }

  @Test
  void aNodeIsEmptiedAndAnotherOneIsLost() {
    try (StoreUnderTest store =
        StoreUnderTest.create(
            kubernetes, TestBed.NAMESPACE, "places", "replicas: 3\nstorage: {size: 1Gi}")) {
      MemberStatus first = leader(store.awaitSettled(3));
      store.etcdctl("put", "before", "the loss").ok();
      TestBed.kubectl("cordon", Objects.requireNonNull(first.node())).ok();
      store.await(
          "another leader",
          status -> status.leader() != null && !leader(status).name().equals(first.name()));
      TestBed.kubectl("uncordon", first.node()).ok();

      String lost = first.node();
      link(lost, "down");
      TestBed.kubectl("taint", "node", lost, OUT_OF_SERVICE + "=nodeshutdown:NoExecute").ok();
      store.await(
          "the lost member is replaced",
          PATIENCE,
          status -> {
            ReplacementStatus last = status.lastReplacement();
            return last != null
                && last.member().equals(first.name())
                && StoreUnderTest.is(status, "Ready", "True");
          });
      assertThat(members(store.awaitSettled(3)))
          .extracting(MemberStatus::node)
          .doesNotContain(lost);
      assertThat(store.etcdctl("get", "before", "--print-value-only").ok().strip())
          .isEqualTo("the loss");
    }
  }

  @Test
  void everyNodeIsDrainedInTurn() {
    try (StoreUnderTest store =
        StoreUnderTest.create(
            kubernetes, TestBed.NAMESPACE, "drained", "replicas: 3\nstorage: {size: 1Gi}")) {
      store.awaitSettled(3);
      try (Load load = Load.start(2, store::endpoints)) {
        for (String node : nodes) {
          TestBed.kubectl("drain", node, "--timeout=110s").ok();
          assertThat(store.pods())
              .extracting(pod -> pod.getSpec().getNodeName())
              .doesNotContain(node);
          load.awaitMoreWrites(10);
          TestBed.kubectl("uncordon", node).ok();
        }
        store.awaitSettled(3);
        RegisterHistory history = load.stop();
        assertThat(history.violations()).as(store::describe).isEmpty();
      }
    }
  }

  @Test
  void aMemberFollowsTheSpecIntoAnotherZone() {
    try (StoreUnderTest store =
        StoreUnderTest.create(
            kubernetes, TestBed.NAMESPACE, "moving", "replicas: 1\nstorage: {size: 1Gi}")) {
      String zone = leader(store.awaitSettled(1)).zone();
      store.etcdctl("put", "before", "the move").ok();
      String other = "zone-1".equals(zone) ? "zone-2" : "zone-1";
      store.patch(
          "{\"spec\":{\"pod\":{\"nodeSelector\":{\"topology.kubernetes.io/zone\":\"%s\"}}}}"
              .formatted(other));
      StoreClusterStatus moved =
          store.await(
              "it lives in the other zone",
              PATIENCE,
              status ->
                  StoreUnderTest.is(status, "Ready", "True")
                      && members(status).stream().allMatch(m -> other.equals(m.zone())));
      assertThat(moved.votingMembers()).isEqualTo(1);
      assertThat(store.etcdctl("get", "before", "--print-value-only").ok().strip())
          .isEqualTo("the move");
    }
  }
}
