package io.coxswain.server.sim.worlds;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import io.coxswain.api.etcd.LeaseGrantRequest;
import io.coxswain.api.etcd.LeaseRevokeRequest;
import io.coxswain.server.node.MemberCore;
import io.coxswain.server.sim.clients.KeepAliveClient;
import io.coxswain.server.sim.cluster.SimulatedHost;
import io.coxswain.server.statemachine.contract.RequestKind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Lease calls do not depend on a stalled leader giving up leadership. The election timeout is so
/// long that the leader stays throughout.
public class LeasesOnAStalledLeaderTest {
  private static final long LEASE = 1;
  private static final long OTHER = 2;
  private static final Duration STALL = Duration.ofSeconds(20);
  private static final Duration PROMPTLY = Duration.ofMillis(300);

  private final TunedCluster tuned =
      new TunedCluster(
          5,
          "--heartbeat-interval=500",
          "--election-timeout=25000",
          "--feature-gates=LeaseCheckpoint=true");

  @ParameterizedTest
  @ValueSource(strings = {"wal", "applier"})
  void everyMemberRenewsACheckpointedLeaseAndReportsItsTtl(String lane) {
    grant(LEASE, 600);
    tuned.seconds(100);
    stall(tuned.leader(), lane);
    grant(OTHER, 600);

    for (MemberCore.Running member : tuned.cluster.running()) {
      assertThat(promptly(member.leases().keepAlive(LEASE))).isEqualTo(600);
      assertThat(promptly(member.leases().timeToLive(LEASE)).orElseThrow().remainingSeconds())
          .isEqualTo(599);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"wal", "applier"})
  public void aRenewalThatWaitsForItsGrantDoesNotHoldUpTheStream(String lane) {
    grant(LEASE, 600);
    KeepAliveClient client = new KeepAliveClient(tuned.cluster.world(), tuned.leader(), LEASE, 600);
    grant(3, 300);
    stall(tuned.leader(), lane);
    grant(OTHER, 200);
    List<Long> ttls = new ArrayList<>();

    client.renewOnce(OTHER, ttls::add);
    tuned.seconds(1);
    client.renewOnce(3, ttls::add);
    tuned.seconds(1);
    assertThat(ttls).as("the responses during the stall").containsExactly(300L);

    tuned.cluster.run(STALL);
    assertThat(ttls).containsExactly(300L, 200L);
  }

  @ParameterizedTest
  @ValueSource(strings = {"wal", "applier"})
  public void theExpiryOfARevokedLeaseSparesANewLeaseWithItsId(String lane) {
    grant(LEASE, 40);
    tuned.seconds(35);
    stall(tuned.leader(), lane);
    propose(RequestKind.LEASE_REVOKE, LeaseRevokeRequest.newBuilder().setID(LEASE).build());
    grant(LEASE, 600);
    tuned.cluster.run(STALL.plusSeconds(1));

    assertThat(promptly(tuned.leading().leases().keepAlive(LEASE)))
        .as("the TTL of the new lease")
        .isEqualTo(600);
  }

  private static void stall(SimulatedHost host, String lane) {
    host.life().orElseThrow().lanes.stall(lane, STALL.toNanos());
  }

  private void grant(long id, long ttlSeconds) {
    propose(
        RequestKind.LEASE_GRANT,
        LeaseGrantRequest.newBuilder().setID(id).setTTL(ttlSeconds).build());
  }

  private void propose(RequestKind kind, Message request) {
    MemberCore.Running follower = tuned.followers().getFirst().core().orElseThrow();
    var _ = promptly(follower.requests().propose(kind, request));
  }

  private <T> T promptly(CompletableFuture<T> call) {
    assertThat(tuned.cluster.runUntil(PROMPTLY, call::isDone)).as("a prompt response").isTrue();
    return call.join();
  }
}
