package io.coxswain.server.cluster.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.api.raftpb.FeatureLevelChange;
import io.coxswain.api.standby.EarlierIncarnation;
import io.coxswain.raft.Bytes;
import io.coxswain.raft.ConfChange;
import io.coxswain.raft.Entry;
import io.coxswain.raft.HardState;
import io.coxswain.raft.Payload;
import io.coxswain.raft.Timing;
import io.coxswain.server.base.config.NodeConfig;
import io.coxswain.server.base.config.NodeConfig.Bootstrap.Recovery;
import io.coxswain.server.base.config.QuorumSurvivors;
import io.coxswain.server.base.disk.DataLayout;
import io.coxswain.server.base.version.ClusterLevel;
import io.coxswain.server.base.version.FeatureLevel;
import io.coxswain.server.node.MemberCore;
import io.coxswain.server.sim.ModelStateStore;
import io.coxswain.server.sim.SeededRandomness;
import io.coxswain.server.sim.SimulatedDisk;
import io.coxswain.server.statemachine.apply.LevelEntries;
import io.coxswain.server.statemachine.apply.RequestEncoder;
import io.coxswain.server.statemachine.contract.Caller;
import io.coxswain.server.statemachine.contract.RequestKind;
import io.coxswain.server.statemachine.membership.ConfigChangeContext;
import io.coxswain.server.storage.wal.WriteAheadLog;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A quorum recovery starts a new incarnation exactly if the entries that it keeps reach feature level 3.
/// From level 4 it also raises the revision, unless `--force-new-cluster` loses no write.
class RecoveryIncarnationTest {
  private static final long FIRST_INCARNATION = 7;

  /// The index of the raise, after the entries that add the three members.
  private static final int RAISE = 4;

  private final SeededRandomness random = new SeededRandomness(3);
  private final SimulatedDisk disk = new SimulatedDisk(random.split());
  private final NodeConfig config =
      NodeConfig.read(
          List.of(
              "--name=a",
              "--initial-cluster=a=http://localhost:2380,b=http://b:2380,c=http://c:2380"),
          Map.of(),
          _ -> "");
  private final NewCluster cluster = NewCluster.of(config.bootstrap().cluster(), "etcd-cluster");
  private final Timing timing = MemberCore.configuredTiming(config.timing());

  enum Raise {
    APPENDED,
    COMMITTED,
    APPLIED
  }

  /// `NONE` stands for `--quorum-survivors`.
  @ParameterizedTest
  @CsvSource({
    "RECOVER_QUORUM, APPENDED", "RECOVER_QUORUM, APPLIED",
    "FORCE_NEW_CLUSTER, COMMITTED", "FORCE_NEW_CLUSTER, APPLIED",
    "NONE, APPENDED", "NONE, APPLIED"
  })
  void theIncarnationChangesOnceAndTheEarlierOneIsStored(Recovery flag, Raise raise)
      throws IOException {
    bootstrap(3, raise);

    recover(flag);
    recover(flag);

    ClusterLevel recovered = applyLog();
    assertThat(recovered.level()).isEqualTo(FeatureLevel.THREE);
    assertThat(recovered.incarnation()).isNotIn(0L, FIRST_INCARNATION);
    assertThat(recovered.earlier())
        .extracting(EarlierIncarnation::getIncarnation)
        .containsExactly(FIRST_INCARNATION);
    assertThat(applyLog()).as("after a restart").isEqualTo(recovered);
  }

  @ParameterizedTest
  @CsvSource({"RECOVER_QUORUM, 2, APPENDED", "NONE, 2, APPLIED", "FORCE_NEW_CLUSTER, 3, APPENDED"})
  void belowLevelThreeOnlyRemovalsAreWritten(Recovery flag, int level, Raise raise)
      throws IOException {
    bootstrap(level, raise);

    recover(flag);

    assertThat(entries())
        .filteredOn(entry -> entry.term() > 1)
        .extracting(Entry::payload)
        .hasSize(2)
        .hasOnlyElementsOfType(Payload.Membership.class);
  }

  @ParameterizedTest
  @CsvSource({
    "RECOVER_QUORUM, 4, APPENDED, 1", "RECOVER_QUORUM, 4, APPLIED, 1", "NONE, 4, COMMITTED, 1",
    "FORCE_NEW_CLUSTER, 4, APPLIED, 1", "FORCE_NEW_CLUSTER, 5, COMMITTED, 1",
        "NONE, 3, APPENDED, 0",
    "FORCE_NEW_CLUSTER, 4, APPENDED, 0", "FORCE_NEW_CLUSTER, 3, APPLIED, 0",
        "RECOVER_QUORUM, 3, APPLIED, 0"
  })
  void theRevisionIsRaisedOnceWithTheFlagLeftSet(Recovery flag, int level, Raise raise, int bumps)
      throws IOException {
    bootstrap(level, raise);

    recover(flag);
    recover(flag);
    var _ = applyLog();
    recover(flag);

    assertThat(StoredState.revisionAfter(disk, random.split(), timing, entries()))
        .isEqualTo(1 + bumps * LevelEntries.RECOVERY_BUMP);
  }

  @ParameterizedTest
  @CsvSource({"3, COMMITTED, THREE", "4, COMMITTED, FOUR", "5, APPLIED, FIVE", "5, APPENDED, ONE"})
  void forceNewClusterNeverRaisesTheLevel(int level, Raise raise, FeatureLevel expected)
      throws IOException {
    bootstrap(level, raise);

    recover(Recovery.FORCE_NEW_CLUSTER);

    assertThat(applyLog().level()).isEqualTo(expected);
  }

  /// Each change is `+` for a learner, `^` for a voter or `-` for a removal, and a member's name.
  @ParameterizedTest
  @CsvSource({
    "-b -c +d, 3, 0",
    "-b -c +d +e, 3, 1",
    "-b -c ^d, 3, 1",
    "-b -c ^d, 2, 1",
    "-b -c -a, 1, 1"
  })
  void forceNewClusterKeepsTheRevisionOnlyIfItIsTheOnlyVoterAndDropsNothing(
      String changes, int committed, int bumps) throws IOException {
    bootstrap(4, Raise.COMMITTED);
    try (WriteAheadLog log = WriteAheadLog.open(disk, DataLayout.WAL).log()) {
      long index = RAISE;
      for (String change : changes.split(" ", -1)) {
        log.append(List.of(new Entry(1, ++index, new Payload.Membership(confChangeOf(change)))));
      }
      log.setHardState(new HardState(1, 0, RAISE + committed));
    }

    recover(Recovery.FORCE_NEW_CLUSTER);

    assertThat(StoredState.revisionAfter(disk, random.split(), timing, entries()))
        .isEqualTo(1 + bumps * LevelEntries.RECOVERY_BUMP);
    assertThat(StoredState.apply(disk, random.split(), timing, entries()).conf().voters())
        .containsExactly(cluster.idOf("a"));
  }

  private ConfChange confChangeOf(String change) {
    String name = change.substring(1);
    if (change.startsWith("-")) {
      return new ConfChange(ConfChange.Kind.REMOVE, cluster.idOf(name), Bytes.EMPTY);
    }
    boolean learner = change.startsWith("+");
    long id = name.hashCode();
    return new ConfChange(
        learner ? ConfChange.Kind.ADD_LEARNER : ConfChange.Kind.ADD_VOTER,
        id,
        new ConfigChangeContext(
                id, List.of("http://%s:2380".formatted(name)), learner, "", false, 0, 0)
            .encode());
  }

  private void bootstrap(int level, Raise raise) throws IOException {
    FeatureLevelChange change =
        FeatureLevelChange.newBuilder().setLevel(level).setIncarnation(FIRST_INCARNATION).build();
    Payload payload =
        new Payload.Command(
            RequestEncoder.encode(
                FeatureLevel.TWO, 0, 0, Caller.MEMBER, RequestKind.FEATURE_LEVEL, change));
    try (WriteAheadLog log = new WalBootstrap(disk).bootstrap(cluster, cluster.idOf("a")).log()) {
      log.append(List.of(new Entry(1, RAISE, payload)));
      log.setHardState(new HardState(1, 0, raise == Raise.COMMITTED ? RAISE : RAISE - 1));
    }
    if (raise == Raise.APPLIED) {
      var _ = applyLog();
    }
  }

  private void recover(Recovery flag) throws IOException {
    QuorumRecovery recovery =
        new QuorumRecovery(disk, ModelStateStore.on(disk, random.split()), random, timing);
    recovery.recover(flag);
    if (flag == Recovery.NONE) {
      recovery.applyQuorumSurvivorsFlag(new QuorumSurvivors(Map.of(cluster.clusterId(), "a")), "a");
    }
  }

  private List<Entry> entries() throws IOException {
    WriteAheadLog.Opened opened = WriteAheadLog.open(disk, DataLayout.WAL);
    opened.log().close();
    return opened.recovered().entries().all();
  }

  private ClusterLevel applyLog() throws IOException {
    return StoredState.apply(disk, random.split(), timing, entries()).features();
  }
}
