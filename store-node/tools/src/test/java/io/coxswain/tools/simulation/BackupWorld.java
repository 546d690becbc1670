package io.coxswain.tools.simulation;

import static io.coxswain.tools.archive.RecoveryTarget.LATEST;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.coxswain.api.backup.AgentReport;
import io.coxswain.api.schedule.Schedule;
import io.coxswain.server.base.config.RestoreConfig;
import io.coxswain.server.base.disk.DataLayout;
import io.coxswain.server.cluster.backup.ExportLane;
import io.coxswain.server.cluster.backup.ExportedStore;
import io.coxswain.server.cluster.backup.LoadedSnapshot;
import io.coxswain.server.cluster.backup.Replica;
import io.coxswain.server.cluster.bootstrap.Restore;
import io.coxswain.server.limits.memory.MemoryPlan;
import io.coxswain.server.node.MemberCore;
import io.coxswain.server.sim.ModelStateStore;
import io.coxswain.server.sim.SeededRandomness;
import io.coxswain.server.sim.clients.AuthClients;
import io.coxswain.server.sim.clients.Clients;
import io.coxswain.server.sim.cluster.SimulatedCluster;
import io.coxswain.server.sim.cluster.SimulatedFaults;
import io.coxswain.server.sim.cluster.SimulatedHost;
import io.coxswain.server.sim.cluster.SimulatedLife;
import io.coxswain.server.storage.mvcc.KvRangeResult;
import io.coxswain.server.storage.mvcc.RangeQuery;
import io.coxswain.tools.agent.Agent;
import io.coxswain.tools.agent.Policy;
import io.coxswain.tools.archive.Archives;
import io.coxswain.tools.archive.Codec;
import io.coxswain.tools.archive.PointInTimeRestore;
import io.coxswain.tools.archive.RecoveryTarget;
import io.coxswain.tools.archive.Retention;
import io.coxswain.tools.archive.Scratch;
import io.coxswain.tools.archive.Times;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Three members under faults and clients, and an agent that is killed, and whose store fails. Checked:
///
/// - whatever is restored has the keys that the members had at its revision, and at the end their leases and users;
/// - what the agent calls restorable is, and a time brings back nothing that was written after it;
/// - members that are restored under their old names take nothing from the one that was not;
/// - a cluster that is bootstrapped again gets an archive of its own, and the earlier one stays as it is.
final class BackupWorld {
  private static final int ROUNDS = 300;
  private static final Duration MESSAGE_DELAY_MAX = Duration.ofSeconds(5);
  private static final List<String> FLAGS =
      List.of(
          "--snapshot-count=200",
          "--snapshot-catchup-entries=400",
          "--initial-cluster=a=http://a:2380,b=http://b:2380,c=http://c:2380");
  private static final ByteString ZERO = ByteString.copyFrom(new byte[1]);

  private final SimulatedCluster cluster;
  private final SeededRandomness random;
  private final FailingStore store;
  private final Scratch scratch;
  private final Map<String, Integer> seen;
  private final List<Moment> moments = new ArrayList<>();
  private final AtomicLong told = new AtomicLong();
  private Agent agent;

  /// The number of the archive that the cluster continues.
  private int history = 1;

  /// All keys of a member at a time.
  ///
  /// @param told the highest revision that the agent had heard of, perhaps by a member that has died since
  private record Moment(Instant time, KvRangeResult keys, long told) {}

  /// @param seen counts what has come about
  BackupWorld(long seed, Scratch scratch, Map<String, Integer> seen) throws IOException {
    this.cluster = new SimulatedCluster(seed);
    this.random = cluster.world().split();
    this.store = new FailingStore(random);
    this.scratch = scratch;
    this.seen = seen;
    this.agent = newAgent();
  }

  private Instant now() {
    return Instant.parse("2026-01-01T00:00:00Z").plusMillis(cluster.world().nowNanos() / 1_000_000);
  }

  private Archives archives() {
    return new Archives(store, Codec.PLAIN, scratch);
  }

  private static Replica load(Path file) throws IOException {
    return new LoadedSnapshot(
        ExportedStore.fileOf(Files.readAllBytes(file)),
        ExportedStore.emptyStore(),
        MemoryPlan.DEFAULT,
        () -> {});
  }

  private Agent newAgent() throws IOException {
    return new Agent(
        new Agent.Parts(
            new SimulatedSource(cluster, told),
            archives(),
            "c0",
            (file, _) -> load(file),
            scratch.createChild(),
            this::now),
        new Policy("", new Schedule("* * * * *"), new Retention(2, Optional.empty()), true, false));
  }

  /// Returns the snapshot file of the latest restorable state.
  byte[] run() throws IOException {
    Stream.of("a", "b", "c").forEach(name -> cluster.add(name, FLAGS).start());
    cluster.await("somebody leads", () -> cluster.leader().isPresent());
    Clients clients = new Clients(cluster, Clients.CompactedBy.CLIENTS);
    Optional<AuthClients> users =
        random.chance(0.3) ? Optional.of(new AuthClients(cluster)) : Optional.empty();
    SimulatedFaults faults = new SimulatedFaults(cluster);
    for (int round = 1; round <= ROUNDS; round++) {
      work();
      if (round % 30 == 0) {
        check();
        upset();
      }
    }
    faults.end();
    cluster.run(Duration.ofSeconds(10));
    clients.stop();
    users.ifPresent(AuthClients::stop);
    clients.awaitCalm();
    byte[] last = requireAllRestorable();
    clients.leave();
    cluster.run(Duration.ofSeconds(10));
    if (random.chance(0.3)) {
      bootstrapAgain(last);
    } else {
      restoreTwoOfThree(last);
    }
    return last;
  }

  private void work() {
    cluster.run(Duration.ofMillis(250));
    cluster.running().stream()
        .map(member -> member.state().range(RangeQuery.ofRange(ZERO, ZERO)))
        .max(Comparator.comparingLong(KvRangeResult::revision))
        .ifPresent(keys -> moments.add(new Moment(now(), keys, told.get())));
    for (Supplier<Duration> step : agent.workerSteps()) {
      if (random.chance(0.6)) {
        var _ = step.get();
      }
      AgentReport report = agent.report();
      assertThat(report.getProblemsList().toString())
          .doesNotContain("hash differs", "Exception", "failed verification");
      assertThat(archives().get("c0", history + 1).location()).isNotEqualTo(report.getLocation());
      if (report.hasChainVerifiedAt()) {
        seen.put("verified", 1);
      }
      if (report.getGap() && report.getBackupsCount() > 0) {
        seen.merge("gap", 1, Integer::sum);
      }
    }
  }

  private void upset() throws IOException {
    store.chance = List.of(0.0, 0.1, 0.1, 1.0).get(random.below(4));
    if (random.chance(0.3)) {
      cluster.run(Duration.ofSeconds(random.below(15)));
      agent = newAgent();
    }
  }

  private void check() throws IOException {
    store.chance = 0;
    AgentReport report = agent.report();
    if (!report.hasRestorableUntil()) {
      return;
    }
    long promised =
        moments.stream()
            .filter(one -> one.time().isBefore(Times.toInstant(report.getRestorableUntil())))
            .mapToLong(one -> one.keys().revision())
            .max()
            .orElse(0);
    assertThat(latestRestorable().revision()).isGreaterThanOrEqualTo(promised);
    Moment past = moments.reversed().get(random.below(Math.min(60, moments.size())));
    try {
      assertThat(
              recover(
                  new RecoveryTarget(
                      Optional.empty(), Optional.empty(), OptionalLong.of(past.keys().revision()))))
          .isEqualTo(past.keys());
      seen.merge("revision", 1, Integer::sum);
      KvRangeResult then =
          recover(
              new RecoveryTarget(Optional.empty(), Optional.of(past.time()), OptionalLong.empty()));
      assertThat(then.revision())
          .isLessThanOrEqualTo(Math.max(past.keys().revision(), past.told()));
      seen.merge("time", 1, Integer::sum);
    } catch (IOException refused) {
      assertThat(refused).hasMessageFindingMatch("the recovery target");
    }
  }

  /// While a gap is open, a user requests the revision that the error names.
  private KvRangeResult latestRestorable() throws IOException {
    try {
      return recover(LATEST);
    } catch (IOException refused) {
      Matcher last =
          Pattern.compile("ends at revision (\\d+), .* is missing")
              .matcher(String.valueOf(refused.getMessage()));
      if (!last.find()) {
        throw refused;
      }
      return recover(
          new RecoveryTarget(
              Optional.empty(), Optional.empty(), OptionalLong.of(Long.parseLong(last.group(1)))));
    }
  }

  private byte[] export(RecoveryTarget target) throws IOException {
    var _ =
        new PointInTimeRestore(archives().get("c0", history), target, _ -> {})
            .run((file, _) -> load(file), scratch, scratch.file("file"));
    return ExportedStore.judged(Files.readAllBytes(scratch.file("file")));
  }

  private KvRangeResult recover(RecoveryTarget target) throws IOException {
    return ExportedStore.restored(export(target), false, 0)
        .kv
        .range(RangeQuery.ofRange(ZERO, ZERO));
  }

  private byte[] requireAllRestorable() throws IOException {
    store.chance = 0;
    Instant calm = now();
    for (int round = 0;
        Times.toInstant(agent.report().getRestorableUntil()).isBefore(calm);
        round++) {
      assertThat(round).as(agent.report().toString()).isLessThan(ROUNDS);
      work();
    }
    byte[] last = export(LATEST);
    ExportLane.Source member = cluster.members().getFirst().state()::scanStore;
    // Once through a restore, neither has members or a place in a log.
    assertThat(ExportedStore.restored(last, false, 0).snapshot())
        .isEqualTo(
            ExportedStore.restored(new ExportedStore(member).snapshot(), false, 0).snapshot());
    return last;
  }

  /// @param earlier the latest state of the cluster that is wiped
  private void bootstrapAgain(byte[] earlier) throws IOException {
    byte[] keys = ExportedStore.restored(earlier, false, 0).snapshot();
    cluster.hosts().forEach(SimulatedHost::kill);
    awaitLateMessages();
    cluster.beginAnew();
    for (SimulatedHost host : cluster.hosts()) {
      host.recoverBy("--initial-cluster-state=new");
      host.disk().delete(DataLayout.MEMBER);
    }
    cluster.hosts().forEach(SimulatedHost::start);
    cluster.await("the new cluster has a leader", () -> cluster.leader().isPresent());
    Clients clients = new Clients(cluster, Clients.CompactedBy.CLIENTS);
    cluster.run(Duration.ofSeconds(3));
    if (random.chance(0.5)) {
      agent = newAgent();
    }
    history = 2;
    for (int round = 0; round < 20; round++) {
      work();
    }
    clients.stop();
    clients.awaitCalm();
    var _ = requireAllRestorable();
    history = 1;
    assertThat(ExportedStore.restored(export(LATEST), false, 0).snapshot()).isEqualTo(keys);
    seen.merge("bootstrap", 1, Integer::sum);
  }

  /// The simulated network delivers late messages to a member's next process, which TCP never does.
  /// A cluster that is bootstrapped again has the same IDs, so it would accept them.
  private void awaitLateMessages() {
    // The simulation needs a pending event while no member runs.
    cluster.world().after(MESSAGE_DELAY_MAX.toNanos(), () -> {});
    cluster.run(MESSAGE_DELAY_MAX);
  }

  private void restoreTwoOfThree(byte[] file) throws IOException {
    MemberCore.Running old = cluster.members().getFirst();
    long revision = old.state().currentRevision();
    SimulatedHost survivor = cluster.host("c").orElseThrow();
    survivor.setAside();
    cluster.beginAnew();
    for (SimulatedHost host : cluster.hosts().subList(0, 2)) {
      host.recoverBy("--initial-cluster-state=new");
      host.disk().delete(DataLayout.MEMBER);
      RestoreConfig config =
          RestoreConfig.read(
              List.of(
                  "file",
                  "--name=" + host.name(),
                  FLAGS.getLast(),
                  "--bump-revision=1000",
                  "--mark-compacted"),
              Map.of(),
              _ -> "");
      var _ =
          new Restore(
                  host.disk(),
                  ModelStateStore.on(host.disk(), random),
                  MemoryPlan.DEFAULT,
                  ExportedStore.TIMING)
              .run(Restore.Request.of(ExportedStore.fileOf(file), config, Runnable::run));
      host.start();
    }
    cluster.await("the restored ones have a leader", () -> cluster.leader().isPresent());
    cluster.run(Duration.ofSeconds(10));
    assertThat(cluster.running())
        .hasSize(2)
        .allMatch(member ->
            member.clusterId() != old.clusterId()
                && member.state().currentRevision() == revision + 1000);
    assertThat(survivor.life().flatMap(SimulatedLife::core).orElseThrow().state().currentRevision())
        .isEqualTo(revision);
  }
}
