package io.coxswain.server.sim.worlds;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.api.etcd.LeaseGrantRequest;
import io.coxswain.server.sim.cluster.SimulatedCluster;
import io.coxswain.server.sim.cluster.SimulatedHost;
import io.coxswain.server.statemachine.contract.RequestKind;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/// With the gate `LeaseCheckpoint`, leases end although no leader lasts as long as they do.
class LeaseCheckpointTest {
  private static final Duration TTL = Duration.ofSeconds(200);
  private static final Duration REIGN = Duration.ofSeconds(95);
  private static final long FORGOTTEN = 1;
  private static final long RENEWED = 2;

  private final SimulatedCluster cluster = new SimulatedCluster(17);

  @Test
  void aForgottenLeaseEndsAndARenewedOneHasItsWholeTime() {
    for (String name : List.of("a", "b", "c")) {
      cluster
          .add(
              name,
              List.of(
                  "--initial-cluster=a=http://a:2380,b=http://b:2380,c=http://c:2380",
                  "--feature-gates=LeaseCheckpoint=true"))
          .start();
    }
    cluster.await("a leader", cluster::converged);
    grant(FORGOTTEN);
    grant(RENEWED);
    cluster.run(REIGN);
    cluster.call(
        leader(),
        member -> member.leases().keepAlive(RENEWED),
        (seconds, _) -> assertThat(seconds).isEqualTo(TTL.toSeconds()));
    cluster.run(Duration.ofSeconds(1));

    nextReign();
    assertThat(cluster.running()).allMatch(member -> member.leases().count() == 2);
    nextReign();
    assertThat(cluster.running())
        .allMatch(member -> member.leases().list().equals(List.of(RENEWED)));
    nextReign();
    assertThat(cluster.running()).allMatch(member -> member.leases().count() == 0);
  }

  private void nextReign() {
    SimulatedHost last = leader();
    last.kill();
    cluster.await("another leader", () -> cluster.leader().isPresent());
    last.start();
    cluster.run(REIGN);
  }

  private void grant(long id) {
    var request = LeaseGrantRequest.newBuilder().setID(id).setTTL(TTL.toSeconds()).build();
    cluster.call(
        leader(),
        member -> member.requests().propose(RequestKind.LEASE_GRANT, request),
        (_, failure) -> assertThat(failure).isNull());
  }

  private SimulatedHost leader() {
    return cluster.leader().orElseThrow();
  }
}
