package io.coxswain.server.sim.worlds;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.api.etcd.LeaseGrantRequest;
import io.coxswain.server.node.MemberCore;
import io.coxswain.server.sim.cluster.SimulatedCluster;
import io.coxswain.server.statemachine.contract.RequestKind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/// A failed renewal closes the client's keep-alive stream, so members resend lease calls themselves.
class LeaseCallsDuringElectionTest {
  private static final long LEASE = 1;

  private final TunedCluster tuned = new TunedCluster(3);

  @Test
  void noCallFailsDuringALeaderTransfer() {
    SimulatedCluster cluster = tuned.cluster;
    var granted =
        tuned
            .leading()
            .requests()
            .propose(
                RequestKind.LEASE_GRANT,
                LeaseGrantRequest.newBuilder().setID(LEASE).setTTL(600).build());
    cluster.await("a grant", granted::isDone);
    List<CompletableFuture<?>> calls = new ArrayList<>();

    tuned.leader().mayHandOver(Duration.ofMinutes(1));
    var transfer =
        tuned
            .leading()
            .leadership()
            .transferTo(tuned.followers().getFirst().core().orElseThrow().memberId());
    while (!transfer.isDone()) {
      for (MemberCore.Running member : cluster.running()) {
        calls.add(member.leases().keepAlive(LEASE));
        calls.add(member.leases().timeToLive(LEASE));
      }
      cluster.run(Duration.ofNanos(100_000));
    }
    cluster.await("all calls end", () -> calls.stream().allMatch(CompletableFuture::isDone));

    assertThat(calls).isNotEmpty().noneMatch(CompletableFuture::isCompletedExceptionally);
  }
}
