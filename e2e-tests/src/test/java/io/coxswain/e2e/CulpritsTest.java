package io.coxswain.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.coxswain.api.etcd.KVGrpc;
import io.coxswain.api.etcd.TxnRequest;
import io.coxswain.crd.v1alpha1.LeaderStatus;
import io.coxswain.crd.v1alpha1.StoreClusterStatus;
import io.coxswain.crd.v1alpha1.TimingStatus;
import io.coxswain.operator.view.OwnContainer;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.concurrent.ForkJoinPool;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// One cluster lives through all rows. Delays of links come before the pauses and losses that would explain them for five minutes.
@EndToEnd(
    "Each of the thirteen findings is provoked, appears in HeartbeatHealthy and an Event, and"
        + " clears.")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class CulpritsTest {
  private static final String CONDITION = "HeartbeatHealthy";

  /// A member that has just started causes no finding about the network or about load.
  private static final Duration WARM_UP = Duration.ofSeconds(60);

  private static final Duration NAMED_WITHIN = Duration.ofSeconds(100);

  private final KubernetesClient kubernetes = TestBed.connect();
  private final StoreUnderTest store =
      StoreUnderTest.toCome(kubernetes, TestBed.NAMESPACE, "culprit");

  @BeforeAll
  void create() {
    store.createAgain(
"""
replicas: 3
storage: {size: 4Gi}
timing: {mode: Fixed, heartbeatMillis: 50, electionMillis: 800}
""");
    store.awaitSettled(3);
    store.awaitReason(CONDITION, "HeartbeatsInTime");
    Instant warm = Instant.now().plus(WARM_UP);
    Await.until("the end of the warm-up", WARM_UP.multipliedBy(2), Instant::now, warm::isBefore);
  }

  @AfterAll
  void delete() {
    store.close();
    kubernetes.close();
  }

  /// @param place 0 is the leader, 1 and 2 are the others
  @Order(1)
  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "TimingTooTight, 0, relay --stall 510",
    "UnknownDelay, 1, relay --stall 680",
    "NetworkJitter, 1, congestion",
    "FlappingMember, 2, relay --stall 1500",
    "DamagedBytes, 1, relay --damage load/",
    "OneWayPath, 2, one-way",
    "NetworkSlow, 1, relay --delay 80",
    "SlowDisk, 0, disk",
    "PacketLoss, 1, loss",
    "LongPauses, 1, pauses",
    "CpuStarved, 2, cpu"
  })
  void aFaultOfOneMember(String reason, int place, String fault) throws IOException {
    LeaderStatus leader = leader();
    String pod =
        Stream.of(leader.name(), "culprit-0", "culprit-1", "culprit-2")
            .distinct()
            .toList()
            .get(place);
    try (Load load = Load.start(1, store::endpoints)) {
      try (Affliction _ = Affliction.of(pod, fault)) {
        if (place == 0 && fault.startsWith("relay")) {
          keepLeading(leader, load);
        }
        assertThat(named(reason).culprit()).contains(pod);
        if (fault.equals("disk")) {
          assertThat(leader().name()).as("the lead has left it").isNotEqualTo(pod);
        }
      }
      clears(reason, load);
    }
    assertThat(OwnContainer.status(store.pod(pod)).orElseThrow().getRestartCount()).isZero();
    assertThat(
            store
                .etcdctl("endpoint", "hashkv")
                .ok()
                .lines()
                .map(line -> line.split(",", -1)[1])
                .distinct())
        .hasSize(1);
  }

  @Order(0)
  @Test
  void tooManyWritesAtOnce() {
    ManagedChannel channel =
        NettyChannelBuilder.forTarget(store.endpoints().getFirst()).usePlaintext().build();
    try (Load load = Load.start(1, store::endpoints)) {
      try {
        IntStream.range(0, 1500).forEach(_ -> writeOnAndOn(channel));
        assertThat(named("Overloaded").message()).contains("queues of culprit-");
      } finally {
        channel.shutdownNow();
      }
      clears("Overloaded", load);
    }
  }

  /// A transaction that is much work for every member, and writes little.
  private static void writeOnAndOn(ManagedChannel channel) {
    ByteString key = ByteString.copyFromUtf8("crowd");
    TxnRequest.Builder txn = TxnRequest.newBuilder();
    IntStream.range(0, 100)
        .forEach(_ -> txn.addSuccessBuilder().getRequestRangeBuilder().setKey(key));
    txn.addSuccessBuilder().getRequestPutBuilder().setKey(key);
    if (!channel.isShutdown()) {
      KVGrpc.newFutureStub(channel)
          .txn(txn.build())
          .addListener(() -> writeOnAndOn(channel), ForkJoinPool.commonPool());
    }
  }

  @Order(2)
  @Test
  void aFullStore() {
    store.patch("{\"spec\":{\"store\":{\"quota\":\"32Mi\"}}}");
    Await.until(
        "a refused write",
        StoreUnderTest.PATIENCE,
        () -> Commands.run(store.etcdctlCommand("put", "large"), "x".repeat(1 << 20)).text(),
        said -> said.contains("space exceeded"));
    assertThat(named("SpaceExceeded").message()).contains("a quota of 32 MiB");
    store.patch("{\"spec\":{\"store\":{\"quota\":\"1Gi\"}}}");
    store.awaitSettled(3);
    try (Load load = Load.start(1, store::endpoints)) {
      clears("SpaceExceeded", load);
    }
  }

  private LeaderStatus leader() {
    return Objects.requireNonNull(
        store.await("a leader", status -> status.leader() != null).leader());
  }

  /// Inserting a relay resets the member's connections, which can take longer than the election timeout.
  private void keepLeading(LeaderStatus leader, Load load) {
    load.awaitMoreWrites(100);
    Await.until(
        "a leader transfer to " + leader.name(),
        NAMED_WITHIN,
        () -> store.etcdctl("move-leader", leader.memberId()),
        answer -> answer.exitCode() == 0);
  }

  private TimingStatus.Finding named(String reason) {
    StoreClusterStatus status =
        store.await(
            reason,
            NAMED_WITHIN,
            now ->
                StoreUnderTest.condition(now, CONDITION)
                    .filter(found -> found.reason().equals(reason))
                    .isPresent());
    System.out.println(StoreUnderTest.condition(status, CONDITION).orElseThrow().message());
    TestBed.type(
        "kubectl get events --field-selector reason=%s,type=Warning | grep culprit"
            .formatted(reason));
    return Objects.requireNonNull(Objects.requireNonNull(status.timing()).findings()).getFirst();
  }

  private void clears(String reason, Load load) {
    load.awaitMoreWrites(100);
    assertThat(load.stop().violations()).isEmpty();
    store.awaitReason(CONDITION, "HeartbeatsInTime");
    TestBed.type("kubectl get events --field-selector type=Normal | grep " + reason);
  }
}
