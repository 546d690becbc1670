package io.coxswain.server.cluster.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coxswain.raft.Bytes;
import io.coxswain.raft.ConfChange;
import io.coxswain.raft.ConfState;
import io.coxswain.raft.Entry;
import io.coxswain.raft.HardState;
import io.coxswain.raft.Payload;
import io.coxswain.server.base.config.NodeConfig;
import io.coxswain.server.base.config.NodeConfig.Bootstrap.Recovery;
import io.coxswain.server.base.config.QuorumSurvivors;
import io.coxswain.server.base.disk.DataLayout;
import io.coxswain.server.node.MemberCore;
import io.coxswain.server.sim.ModelStateStore;
import io.coxswain.server.sim.PowerCut;
import io.coxswain.server.sim.SeededRandomness;
import io.coxswain.server.sim.SimulatedDisk;
import io.coxswain.server.statemachine.membership.ConfigChangeContext;
import io.coxswain.server.storage.wal.LogIdentity;
import io.coxswain.server.storage.wal.LogSnapshot;
import io.coxswain.server.storage.wal.RecoveredLog;
import io.coxswain.server.storage.wal.WriteAheadLog;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/// What a member's disk holds after it was made a cluster of one. On processes: `QuorumLostIT`.
class QuorumRecoveryTest {
  private static final long MINTED = 0x77;

  /// The three changes that the cluster is born with, and these.
  private static final int FIRST = 4;

  private static final int LAST = 12;
  private static final int COMMITTED = 9;
  private static final long TERM = 5;

  private final SeededRandomness random = new SeededRandomness(3);
  private final SimulatedDisk disk = new SimulatedDisk(random.split());
  private final NodeConfig config =
      NodeConfig.read(
          List.of(
              "--name=a",
              "--initial-cluster=a=http://localhost:2380,b=http://b:2380,c=http://c:2380"),
          Map.of(),
          _ -> "");
  private final NewCluster genesis = NewCluster.of(config.bootstrap().cluster(), "etcd-cluster");
  private final long self = genesis.idOf("a");

  /// A member of three that knows of nine committed entries and holds three more.
  @BeforeEach
  void livedBefore() throws IOException {
    try (WriteAheadLog log = new WalBootstrap(disk).bootstrap(genesis, self).log()) {
      for (int index = FIRST; index <= LAST; index++) {
        log.append(List.of(new Entry(TERM, index, new Payload.Empty())));
      }
      log.setHardState(new HardState(TERM, 0, COMMITTED));
    }
  }

  private void append(Entry entry, long commit) throws IOException {
    try (WriteAheadLog log = WriteAheadLog.open(disk, DataLayout.WAL).log()) {
      log.append(List.of(entry));
      log.setHardState(new HardState(TERM, 0, commit));
    }
  }

  private void carryOut(Recovery asked) throws IOException {
    recovery().recover(asked);
  }

  private QuorumRecovery recovery() {
    return new QuorumRecovery(
        disk,
        ModelStateStore.on(disk, random.split()),
        () -> MINTED,
        MemberCore.configuredTiming(config.timing()));
  }

  /// Starts a member that is told, like all others, who goes on alone from this cluster.
  private void startAs(String name) throws IOException {
    QuorumRecovery recovery = recovery();
    recovery.recover(Recovery.NONE);
    recovery.applyQuorumSurvivorsFlag(
        new QuorumSurvivors(Map.of(genesis.clusterId(), "a", 5L, "b")), name);
  }

  private RecoveredLog log() throws IOException {
    WriteAheadLog.Opened opened = opened();
    opened.log().close();
    return opened.recovered();
  }

  private WriteAheadLog.Opened opened() throws IOException {
    return WriteAheadLog.open(disk, DataLayout.WAL);
  }

  /// The membership after every entry of the log, all of which must be committed.
  private static ConfState membership(RecoveredLog log) {
    assertThat(log.hardState().commit()).isEqualTo(log.lastIndex());
    ConfState conf = new ConfState(0, List.of(), List.of());
    for (Entry entry : log.entries().all()) {
      if (entry.payload() instanceof Payload.Membership(ConfChange change)) {
        conf = conf.withChange(change, entry.index());
      }
    }
    return conf;
  }

  private void assertAlone(RecoveredLog log) {
    assertThat(membership(log).voters()).containsExactly(self);
    assertThat(membership(log).learners()).isEmpty();
  }

  @Test
  void aMemberThatWasRevertedCanStillBeTheLastCopy() throws IOException {
    RevertMarker marker = new RevertMarker(disk);
    var _ = marker.record(genesis.idOf("b"), LAST + 1);

    carryOut(Recovery.FORCE_NEW_CLUSTER);

    marker.requireAbsent();
    assertAlone(log());
    assertThat(RevertGuard.Start.of(log()).removed())
        .containsExactlyInAnyOrder(genesis.idOf("b"), genesis.idOf("c"));
  }

  @Test
  void forceNewClusterCutsWhatIsNotKnownToBeCommittedAndKeepsTheClusterId() throws IOException {
    carryOut(Recovery.FORCE_NEW_CLUSTER);

    assertThat(log().identity()).isEqualTo(new LogIdentity(self, genesis.clusterId()));
    assertAlone(log());
    assertThat(log().entries().all().subList(COMMITTED, log().entries().all().size()))
        .as("nothing but the two removals follows, in a term that nobody has led")
        .hasSize(2)
        .allSatisfy(entry -> assertThat(entry.term()).isEqualTo(TERM + 1))
        .allSatisfy(entry -> assertThat(entry.payload()).isInstanceOf(Payload.Membership.class));
  }

  /// The commit index rides along with the next sync, the state may be ahead of it.
  @Test
  void forceNewClusterKeepsWhatTheStateHasApplied() throws IOException {
    apply(COMMITTED + 2);

    carryOut(Recovery.FORCE_NEW_CLUSTER);

    assertAlone(log());
    assertThat(log().lastIndex()).isEqualTo(COMMITTED + 2 + 2);
  }

  @Test
  void recoverQuorumKeepsEveryEntryUnderANewClusterId() throws IOException {
    List<Entry> before = log().entries().all();

    carryOut(Recovery.RECOVER_QUORUM);

    assertThat(log().identity()).isEqualTo(new LogIdentity(self, MINTED));
    assertAlone(log());
    assertThat(log().entries().all()).startsWith(before.toArray(Entry[]::new)).hasSize(LAST + 2);
    assertThat(disk.exists(DataLayout.WAL_BEFORE_RECOVERY)).as("the old log is kept").isTrue();
  }

  @Test
  void theSurvivorThatAllAreToldGoesOnAloneOnce() throws IOException {
    List<Entry> before = log().entries().all();

    startAs("a");

    assertThat(log().identity()).isEqualTo(new LogIdentity(self, MINTED));
    assertAlone(log());
    assertThat(log().entries().all()).startsWith(before.toArray(Entry[]::new)).hasSize(LAST + 2);
    RecoveredLog once = log();
    startAs("a");
    startAs("b");
    assertThat(log()).usingRecursiveComparison().isEqualTo(once);
  }

  @Test
  void aSoleMemberThatIsNamedGetsANewClusterIdToo() throws IOException {
    carryOut(Recovery.FORCE_NEW_CLUSTER);

    startAs("a");

    assertThat(log().identity()).isEqualTo(new LogIdentity(self, MINTED));
    assertAlone(log());
  }

  @Test
  void allOthersStayAwayWithTheirData() throws IOException {
    RecoveredLog before = log();
    assertThatThrownBy(() -> startAs("b"))
        .hasMessageContaining("CLUSTER_GIVEN_UP")
        .hasMessageContaining("is recovered from member a");
    assertThat(log()).usingRecursiveComparison().isEqualTo(before);
  }

  /// By hand that needs a file deleted; here the cluster is another one, so it can't be the same act.
  @Test
  void aSecondDisasterIsRecoveredAsWell() throws IOException {
    carryOut(Recovery.RECOVER_QUORUM);
    ConfigChangeContext joiner =
        new ConfigChangeContext(99, List.of("http://d:1"), true, "d", false, 0, 0);
    long next = log().lastIndex() + 1;
    ConfChange join = new ConfChange(ConfChange.Kind.ADD_LEARNER, 99, joiner.encode());
    try (WriteAheadLog log = opened().log()) {
      log.append(List.of(new Entry(TERM + 1, next, new Payload.Membership(join))));
      log.setHardState(new HardState(TERM + 1, self, next));
    }

    recovery().applyQuorumSurvivorsFlag(new QuorumSurvivors(Map.of(MINTED, "a")), "a");

    assertAlone(log());
    assertThat(log().lastIndex()).isEqualTo(next + 1);
  }

  @Test
  void aLogThatBeginsAtASnapshotStillDoesSo() throws IOException {
    apply(COMMITTED);
    LogSnapshot snapshot = new LogSnapshot(COMMITTED, TERM, List.of(self), List.of());
    try (WriteAheadLog log = opened().log()) {
      log.appendSnapshot(snapshot);
    }

    carryOut(Recovery.RECOVER_QUORUM);

    assertThat(log().snapshot()).isEqualTo(snapshot);
    assertThat(log().entries().all().getFirst().index()).isEqualTo(COMMITTED + 1);
    assertThat(log().lastIndex()).isEqualTo(LAST + 2);
  }

  @ParameterizedTest
  @EnumSource(names = "NONE", mode = EnumSource.Mode.EXCLUDE)
  void aLearnerBecomesTheVoter(Recovery asked) throws IOException {
    Bytes context =
        new ConfigChangeContext(self, List.of("http://a:1"), true, "", false, 0, 0).encode();
    append(change(LAST + 1, new ConfChange(ConfChange.Kind.REMOVE, self, Bytes.EMPTY)), COMMITTED);
    append(change(LAST + 2, new ConfChange(ConfChange.Kind.ADD_LEARNER, self, context)), LAST + 2);

    carryOut(asked);

    assertAlone(log());
  }

  /// The log ends with removals of both other members, of which `committed` are known to be.
  @ParameterizedTest
  @CsvSource({
    "RECOVER_QUORUM, 0", "RECOVER_QUORUM, 1",
    "FORCE_NEW_CLUSTER, 0", "FORCE_NEW_CLUSTER, 1",
    "NONE, 0", "NONE, 1"
  })
  void anUncommittedRemovalDoesNotMakeTheSurvivorTheOnlyMember(Recovery asked, int committed)
      throws IOException {
    append(removal(LAST + 1, "b"), LAST);
    append(removal(LAST + 2, "c"), LAST + committed);

    if (asked == Recovery.NONE) {
      startAs("a");
    } else {
      carryOut(asked);
    }

    assertAlone(log());
    assertThat(log().identity().clusterId())
        .isEqualTo(asked == Recovery.FORCE_NEW_CLUSTER ? genesis.clusterId() : MINTED);
  }

  /// The only voter would commit the addition after its start, and lose the quorum again.
  @ParameterizedTest
  @EnumSource(names = "NONE", mode = EnumSource.Mode.EXCLUDE)
  void anUncommittedAdditionDoesNotOutliveTheRecovery(Recovery asked) throws IOException {
    Bytes context =
        new ConfigChangeContext(99, List.of("http://d:1"), false, "", false, 0, 0).encode();
    append(removal(LAST + 1, "b"), LAST + 1);
    append(removal(LAST + 2, "c"), LAST + 2);
    append(change(LAST + 3, new ConfChange(ConfChange.Kind.ADD_VOTER, 99, context)), LAST + 2);

    carryOut(asked);

    assertAlone(log());
  }

  @Test
  void theRemedyForAnUncommittedRemovalOfTheSurvivorWorks() throws IOException {
    append(removal(LAST + 1, "a"), LAST);
    assertThatThrownBy(() -> carryOut(Recovery.RECOVER_QUORUM))
        .hasMessageContaining("use --force-new-cluster");

    carryOut(Recovery.FORCE_NEW_CLUSTER);

    assertAlone(log());
  }

  private Entry removal(long index, String name) {
    return change(index, new ConfChange(ConfChange.Kind.REMOVE, genesis.idOf(name), Bytes.EMPTY));
  }

  @ParameterizedTest
  @EnumSource(names = "NONE", mode = EnumSource.Mode.EXCLUDE)
  void aFlagThatWasLeftSetChangesNothingWhileTheMemberIsAlone(Recovery asked) throws IOException {
    carryOut(asked);
    RecoveredLog once = log();

    carryOut(asked);

    assertThat(log()).usingRecursiveComparison().isEqualTo(once);
  }

  @ParameterizedTest
  @EnumSource(names = "NONE", mode = EnumSource.Mode.EXCLUDE)
  void aFlagThatWasLeftSetIsRefusedOnceTheClusterHasGrown(Recovery asked) throws IOException {
    carryOut(asked);
    RecoveredLog alone = log();
    ConfigChangeContext joiner =
        new ConfigChangeContext(99, List.of("http://d:1"), true, "d", false, 0, 0);
    long next = alone.lastIndex() + 1;
    try (WriteAheadLog log = opened().log()) {
      log.append(
          List.of(
              new Entry(
                  TERM + 1,
                  next,
                  new Payload.Membership(
                      new ConfChange(ConfChange.Kind.ADD_LEARNER, 99, joiner.encode())))));
      log.setHardState(new HardState(TERM + 1, self, next));
    }
    RecoveredLog grown = log();

    assertThatThrownBy(() -> carryOut(asked))
        .hasMessageContaining("RECOVERY_REFUSED")
        .hasMessageContaining("a quorum recovery already ran on this member")
        .hasMessageContaining("delete member/recovered");
    assertThat(log()).usingRecursiveComparison().isEqualTo(grown);
    carryOut(Recovery.NONE);
    assertThat(log()).usingRecursiveComparison().isEqualTo(grown);
  }

  @ParameterizedTest
  @EnumSource(names = "NONE", mode = EnumSource.Mode.EXCLUDE)
  void aMemberThatWasRemovedIsNoSurvivor(Recovery asked) throws IOException {
    append(change(LAST + 1, new ConfChange(ConfChange.Kind.REMOVE, self, Bytes.EMPTY)), LAST + 1);
    RecoveredLog before = log();

    assertThatThrownBy(() -> carryOut(asked))
        .hasMessageContaining("RECOVERY_REFUSED")
        .hasMessageContaining("it was removed");
    assertThat(log()).usingRecursiveComparison().isEqualTo(before);
  }

  @ParameterizedTest
  @EnumSource(names = "NONE", mode = EnumSource.Mode.EXCLUDE)
  void anEmptyDataDirectoryIsNoSurvivor(Recovery asked) throws IOException {
    SimulatedDisk empty = new SimulatedDisk(random.split());

    assertThatThrownBy(() ->
            new QuorumRecovery(
                    empty,
                    ModelStateStore.on(empty, random.split()),
                    () -> MINTED,
                    MemberCore.configuredTiming(config.timing()))
                .recover(asked))
        .hasMessageContaining("RECOVERY_REFUSED")
        .hasMessageContaining("the data directory is empty");
    assertThat(empty.list("")).isEmpty();
  }

  @Test
  void theDirectoryOfAnEtcdMemberIsNoSurvivor() throws IOException {
    disk.delete(DataLayout.CONVERTED);
    disk.delete(DataLayout.ETCD_SNAP);
    disk.createDirectories(DataLayout.ETCD_SNAP);

    assertThatThrownBy(() -> carryOut(Recovery.RECOVER_QUORUM))
        .hasMessageContaining("DATA_DIR_FOREIGN");
  }

  /// Cuts the power in the middle of the first, second... change of the disk, until none is left to cut.
  @ParameterizedTest
  @EnumSource(names = "NONE", mode = EnumSource.Mode.EXCLUDE)
  void aRecoveryThatWasCutOffAnywhereIsWholeOrHasNotBegun(Recovery asked) throws IOException {
    int cuts = 0;
    for (boolean cut = true; cut; cuts++) {
      QuorumRecoveryTest other = new QuorumRecoveryTest();
      other.livedBefore();
      cut = other.isCutOff(asked, cuts);
      other.carryOut(Recovery.NONE);
      RecoveredLog found = other.log();
      if (found.lastIndex() == LAST) {
        assertThat(found.identity().clusterId()).isEqualTo(genesis.clusterId());
        assertThat(found.hardState().commit()).isEqualTo(COMMITTED);
      } else {
        other.assertAlone(found);
      }
      other.carryOut(asked);
      other.assertAlone(other.log());
    }
    assertThat(cuts).as("changes of the disk that were cut").isGreaterThan(8);
  }

  private boolean isCutOff(Recovery asked, int changes) throws IOException {
    disk.trouble().cutPowerAfter(changes);
    try {
      carryOut(asked);
    } catch (PowerCut _) {
      disk.crash();
      return true;
    }
    disk.crash();
    return false;
  }

  private static Entry change(long index, ConfChange change) {
    return new Entry(TERM, index, new Payload.Membership(change));
  }

  /// Lets the state apply everything up to an index, durably.
  private void apply(int upTo) throws IOException {
    var _ =
        StoredState.apply(
            disk,
            random.split(),
            MemberCore.configuredTiming(config.timing()),
            log().entries().all().subList(0, upTo));
  }
}
