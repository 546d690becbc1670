package io.coxswain.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.coxswain.api.etcd.KVGrpc;
import io.coxswain.api.etcd.PutRequest;
import io.coxswain.crd.v1alpha1.MemberStatus;
import io.coxswain.crd.v1alpha1.StoreClusterStatus;
import io.coxswain.harness.SpeedTargets;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

@EndToEnd(
    "A client of the Service leaves a cut-off member, conditions name the fault, and a broken link"
        + " closes the PodDisruptionBudget.")
class SickMemberTest {
  private static final String NAME = "sick";
  private static final List<String> PODS = List.of("sick-0", "sick-1", "sick-2");

  @Test
  void aCutOffMemberAndThenABrokenLink() throws IOException {
    try (KubernetesClient kubernetes = TestBed.connect();
        StoreUnderTest store =
            StoreUnderTest.create(
                kubernetes, TestBed.NAMESPACE, NAME, "replicas: 3\nstorage: {size: 1Gi}")) {
      store.awaitSettled(3);
      store.await(
          "the first measurements",
          status -> !StoreUnderTest.is(status, "HeartbeatHealthy", "Unknown"));
      List<String> claims = store.claimUids();
      List<String> pods = store.podUids();
      var service = kubernetes.services().inNamespace(TestBed.NAMESPACE).withName(NAME + "-client");
      ManagedChannel client =
          NettyChannelBuilder.forAddress(service.require().getSpec().getClusterIP(), 2379)
              .usePlaintext()
              .build();
      try {
        cutOffTheMemberOf(client, store);
      } finally {
        client.shutdownNow();
      }
      store.awaitReason("Degraded", "AllMembersHealthy");
      cutALinkOfTheLeader(kubernetes, store);
      store.awaitReason("Degraded", "AllMembersHealthy");
      awaitBudget(kubernetes, 2);

      assertThat(store.claimUids()).isEqualTo(claims);
      assertThat(store.podUids()).isEqualTo(pods);
    }
  }

  private static void cutOffTheMemberOf(ManagedChannel client, StoreUnderTest store)
      throws IOException {
    String id = awaitPut(client);
    String victim =
        Objects.requireNonNull(store.awaitSettled(3).members()).stream()
            .filter(member -> id.equals(member.memberId()))
            .map(MemberStatus::name)
            .findFirst()
            .orElseThrow();
    long began = System.nanoTime();
    try (Affliction _ = cut(store, victim, others(victim))) {
      assertThat(awaitPut(client)).isNotEqualTo(id);
      compare("the client works again", began, 10);

      awaitDegraded(store, "MemberCutOff (%s)".formatted(victim));
      compare("Degraded names the member", began, 30);
      TestBed.type(
          "kubectl coxswain diagnose " + NAME,
          result -> result.exitCode() == 2 && result.text().contains("MemberCutOff (" + victim));
    }
  }

  private static void cutALinkOfTheLeader(KubernetesClient kubernetes, StoreUnderTest store)
      throws IOException {
    String first = leader(store.awaitSettled(3)).orElseThrow();
    String third = others(first).getLast();
    long began = System.nanoTime();
    try (Affliction _ = cut(store, first, List.of(others(first).getFirst()))) {
      awaitDegraded(store, "BrokenLink (%s)".formatted(String.join(" to ", others(third))));
      compare("Degraded names the link", began, 30);

      store.await(third + " to lead", status -> leader(status).equals(Optional.of(third)));
      store.awaitReason("Degraded", "BrokenLink");
      awaitBudget(kubernetes, 3);
      assertThat(kubernetes.pods().inNamespace(TestBed.NAMESPACE).withName(third).evict())
          .isFalse();
    }
  }

  private static Affliction cut(StoreUnderTest store, String pod, List<String> peers)
      throws IOException {
    return Affliction.of(
        pod,
        peers.stream()
            .map(peer -> store.pod(peer).getStatus().getPodIP())
            .collect(Collectors.joining(" ", "cut ", "")));
  }

  /// Returns the ID of the member that has acknowledged it.
  private static String awaitPut(ManagedChannel client) {
    return Await.until("a put", StoreUnderTest.PATIENCE, () -> put(client), Optional::isPresent)
        .orElseThrow();
  }

  private static Optional<String> put(ManagedChannel client) {
    try {
      return Optional.of(
          Long.toHexString(
              KVGrpc.newBlockingStub(client)
                  .withDeadlineAfter(Duration.ofSeconds(1))
                  .put(PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("key")).build())
                  .getHeader()
                  .getMemberId()));
    } catch (StatusRuntimeException failed) {
      return Optional.empty();
    }
  }

  private static void awaitDegraded(StoreUnderTest store, String finding) {
    store.await(
        "Degraded to name " + finding,
        status ->
            StoreUnderTest.condition(status, "Degraded")
                .filter(one -> one.status().equals("True") && one.message().contains(finding))
                .isPresent());
  }

  private static void awaitBudget(KubernetesClient kubernetes, int minAvailable) {
    var budgets = kubernetes.policy().v1().podDisruptionBudget().inNamespace(TestBed.NAMESPACE);
    Await.until(
        "three ready pods, of which the PodDisruptionBudget keeps " + minAvailable,
        StoreUnderTest.PATIENCE,
        () -> budgets.withName(NAME).require().getStatus(),
        status -> status.getCurrentHealthy() == 3 && status.getDesiredHealthy() == minAvailable);
  }

  private static void compare(String what, long beganNanos, int seconds) {
    SpeedTargets.OF_THIS_RUN.atMost(
        "ms until " + what,
        Duration.ofNanos(System.nanoTime() - beganNanos).toMillis(),
        1000L * seconds,
        5000L * seconds);
  }

  private static Optional<String> leader(StoreClusterStatus status) {
    return Optional.ofNullable(status.leader()).map(leader -> leader.name());
  }

  private static List<String> others(String pod) {
    return PODS.stream().filter(other -> !other.equals(pod)).toList();
  }
}
