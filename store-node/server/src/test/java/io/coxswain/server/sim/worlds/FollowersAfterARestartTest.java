package io.coxswain.server.sim.worlds;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.coxswain.api.etcd.PutRequest;
import io.coxswain.server.sim.cluster.Mark;
import io.coxswain.server.sim.cluster.SimulatedCluster;
import io.coxswain.server.sim.cluster.SimulatedHost;
import io.coxswain.server.statemachine.contract.RequestKind;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/// A follower that was away while the others flushed their state and were started anew.
class FollowersAfterARestartTest {
  private static final int WRITES = 60;

  private final SimulatedCluster cluster = new SimulatedCluster(21);

  @Test
  void itIsSentTheEntriesThatItMissedAndNoSnapshot() {
    for (String name : List.of("a", "b", "c")) {
      cluster
          .add(
              name,
              List.of(
                  "--initial-cluster=a=http://a:2380,b=http://b:2380,c=http://c:2380",
                  "--snapshot-count=10",
                  "--snapshot-catchup-entries=1000"))
          .start();
    }
    cluster.await("a leader", cluster::converged);
    SimulatedHost behind =
        cluster.hosts().stream()
            .filter(host -> !host.equals(cluster.leader().orElseThrow()))
            .findFirst()
            .orElseThrow();
    behind.kill();
    write();
    List<SimulatedHost> others =
        cluster.hosts().stream().filter(host -> !host.equals(behind)).toList();
    others.forEach(SimulatedHost::kill);
    others.forEach(SimulatedHost::start);
    cluster.await("another leader", () -> cluster.leader().isPresent());

    behind.start();
    cluster.await("all to hold the same", cluster::converged);

    assertThat(cluster.counts())
        .containsKey(Mark.LOG_BEFORE_SNAPSHOT.words)
        .doesNotContainKey(Mark.SNAPSHOT_OFFERED.words);
  }

  private void write() {
    PutRequest put = PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("k")).build();
    for (int i = 0; i < WRITES; i++) {
      cluster.call(
          cluster.leader().orElseThrow(),
          leader -> leader.requests().propose(RequestKind.PUT, put),
          (_, failure) -> assertThat(failure).isNull());
      cluster.run(Duration.ofMillis(100));
    }
  }
}
