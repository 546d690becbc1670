package io.coxswain.server.sim.worlds;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.coxswain.api.etcd.PutRequest;
import io.coxswain.server.sim.cluster.SimulatedCluster;
import io.coxswain.server.sim.cluster.SimulatedHost;
import io.coxswain.server.statemachine.contract.RequestKind;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/// History stays as short as `--auto-compaction-retention` says, whoever leads.
class AutoCompactionTest {
  private static final Duration RETENTION = Duration.ofSeconds(60);

  /// The compaction of what was written one retention ago, plus a tenth, is due once in each.
  private static final Duration HISTORY_MAX = RETENTION.multipliedBy(2).plusSeconds(12);

  private final SimulatedCluster cluster = new SimulatedCluster(13);

  @Test
  void oneLeaderAfterTheOtherCompactsWhatIsOld() {
    for (String name : List.of("a", "b", "c")) {
      cluster
          .add(
              name,
              List.of(
                  "--initial-cluster=a=http://a:2380,b=http://b:2380,c=http://c:2380",
                  "--auto-compaction-retention=" + RETENTION.toSeconds() + "s"))
          .start();
    }
    cluster.await("a leader", cluster::converged);
    writeFor(RETENTION.multipliedBy(3));
    requireShortHistory();

    SimulatedHost first = cluster.leader().orElseThrow();
    first.kill();
    cluster.await("another leader", () -> cluster.leader().isPresent());
    writeFor(RETENTION.plusSeconds(12));
    requireShortHistory();
  }

  /// One revision a second.
  private void writeFor(Duration time) {
    for (long second = 0; second < time.toSeconds(); second++) {
      cluster.call(
          cluster.leader().orElseThrow(),
          leader -> leader.requests().propose(RequestKind.PUT, put()),
          (_, failure) -> assertThat(failure).isNull());
      cluster.run(Duration.ofSeconds(1));
    }
  }

  private static PutRequest put() {
    return PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("k")).build();
  }

  private void requireShortHistory() {
    assertThat(cluster.running())
        .allSatisfy(member ->
            assertThat(member.state().currentRevision() - member.state().compactedRevision())
                .isBetween(RETENTION.toSeconds(), HISTORY_MAX.toSeconds()));
  }
}
