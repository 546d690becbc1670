package io.coxswain.server.sim.worlds;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.server.base.disk.DataLayout;
import io.coxswain.server.sim.clients.ChurnClient;
import io.coxswain.server.sim.cluster.LogMarks;
import io.coxswain.server.sim.cluster.Mark;
import io.coxswain.server.sim.cluster.SimulatedCluster;
import io.coxswain.server.sim.cluster.SimulatedHost;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// A snapshot transfer that outlasts several WAL truncations at the leader.
class SlowSnapshotTest {
  private static final List<String> FLAGS =
      List.of(
          "--snapshot-count=10",
          "--snapshot-catchup-entries=5",
          "--initial-cluster=a=http://a:2380,b=http://b:2380,c=http://c:2380");

  private final SimulatedCluster cluster = new SimulatedCluster(21);
  private final LogMarks logged = new LogMarks();
  private SimulatedHost leader;
  private SimulatedHost behind;
  private ChurnClient writes;

  @BeforeEach
  void stallATransfer() {
    List.of("a", "b", "c").forEach(name -> cluster.add(name, FLAGS).start());
    cluster.await("a leader", () -> cluster.leader().isPresent() && cluster.converged());
    leader = cluster.leader().orElseThrow();
    behind = cluster.hosts().stream().filter(host -> host != leader).findFirst().orElseThrow();
    behind.kill();
    writes = new ChurnClient(cluster, false);
    cluster.await("writes", () -> applied() > 100);
    behind.start();
    cluster.network().slowDown(leader.name(), behind.name(), Duration.ofMillis(200).toNanos());
    cluster.await("a transfer", () -> behind.disk().exists(DataLayout.INCOMING));
    behind.life().orElseThrow().lanes.pause(Duration.ofSeconds(25).toNanos());
  }

  @AfterEach
  void close() {
    logged.close();
  }

  private long applied() {
    return leader.core().orElseThrow().state().appliedMetadata().index();
  }

  private boolean holdsTheLog() {
    return leader.life().orElseThrow().peers.logRetentionIndex() != Long.MAX_VALUE;
  }

  @Test
  void theReceiverCatchesUpFromTheLogAfterOneSnapshot() {
    long before = applied();
    List<ChurnClient> more =
        Stream.generate(() -> new ChurnClient(cluster, false)).limit(12).toList();
    cluster.run(Duration.ofSeconds(24));
    assertThat(applied()).isGreaterThan(before + 30);
    assertThat(logged.counts()).doesNotContainKey(Mark.SNAPSHOT_INSTALLED.words);
    writes.stop();
    more.forEach(ChurnClient::stop);

    cluster.await("convergence", cluster::converged);
    assertThat(logged.counts()).containsEntry(Mark.SNAPSHOT_INSTALLED.words, 1);
    cluster.await("the end of the hold", () -> !holdsTheLog());
  }

  private List<String> checkpoints() {
    try {
      return leader.disk().list(DataLayout.OUTGOING);
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  @Test
  void anInterruptedTransferResumesWithItsCheckpointDespiteWrites() {
    Set<String> sent = new HashSet<>(checkpoints());
    long before = applied();
    List<ChurnClient> more =
        Stream.generate(() -> new ChurnClient(cluster, false)).limit(12).toList();
    cluster.run(Duration.ofSeconds(10));
    cluster.network().reset(leader.name(), behind.name());
    cluster.run(Duration.ofSeconds(14));
    assertThat(applied()).isGreaterThan(before + 30);
    writes.stop();
    more.forEach(ChurnClient::stop);

    cluster.await(
        "convergence",
        () -> {
          sent.addAll(checkpoints());
          return cluster.converged();
        });
    assertThat(sent).hasSize(1);
    assertThat(cluster.counts()).containsKey(Mark.SNAPSHOT_RESET.words);
    cluster.await("the deletion of the checkpoint", () -> checkpoints().isEmpty());
  }

  @Test
  void nothingIsKeptForAReceiverThatHasCrashed() {
    assertThat(holdsTheLog()).isTrue();
    assertThat(checkpoints()).hasSize(1);
    writes.stop();
    behind.kill();

    cluster.await("the end of the hold", () -> !holdsTheLog());
    cluster.await("the deletion of the checkpoint", () -> checkpoints().isEmpty());
  }
}
