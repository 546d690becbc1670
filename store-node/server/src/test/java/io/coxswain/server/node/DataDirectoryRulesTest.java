package io.coxswain.server.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coxswain.api.etcd.Member;
import io.coxswain.api.peer.RecallReply;
import io.coxswain.raft.ConfState;
import io.coxswain.raft.Entry;
import io.coxswain.raft.Payload;
import io.coxswain.raft.SnapshotMeta;
import io.coxswain.raft.TimingHistory;
import io.coxswain.server.base.config.ConfigRefused;
import io.coxswain.server.base.config.NodeConfig;
import io.coxswain.server.base.disk.DataLayout;
import io.coxswain.server.base.disk.ReservedDisk;
import io.coxswain.server.base.fault.StoreFault;
import io.coxswain.server.base.lane.Mailbox;
import io.coxswain.server.base.lane.RecordedMailbox;
import io.coxswain.server.base.version.ClusterLevel;
import io.coxswain.server.base.version.FeatureLevel;
import io.coxswain.server.base.world.Disk;
import io.coxswain.server.base.world.StateStore;
import io.coxswain.server.cluster.bootstrap.Bootstrap;
import io.coxswain.server.cluster.bootstrap.DirectoryIds;
import io.coxswain.server.cluster.bootstrap.NewCluster;
import io.coxswain.server.cluster.bootstrap.RemotePeers;
import io.coxswain.server.cluster.bootstrap.StartupChecks;
import io.coxswain.server.cluster.bootstrap.UrlComparison;
import io.coxswain.server.cluster.bootstrap.WalBootstrap;
import io.coxswain.server.cluster.consensus.StateReports;
import io.coxswain.server.cluster.state.AppliedState;
import io.coxswain.server.cluster.state.SnapshotInstaller;
import io.coxswain.server.cluster.state.StateDirectory;
import io.coxswain.server.cluster.state.StateFlusher;
import io.coxswain.server.limits.memory.MemoryPlan;
import io.coxswain.server.sim.ModelStateStore;
import io.coxswain.server.sim.SeededRandomness;
import io.coxswain.server.sim.SimulatedDisk;
import io.coxswain.server.statemachine.apply.AppliedMetadata;
import io.coxswain.server.statemachine.apply.ReplicatedState;
import io.coxswain.server.statemachine.apply.WaitingClients;
import io.coxswain.server.statemachine.apply.WorkObserver;
import io.coxswain.server.statemachine.contract.Membership;
import io.coxswain.server.statemachine.lease.LeaseStore;
import io.coxswain.server.statemachine.membership.MemberList;
import io.coxswain.server.statemachine.watch.AppliedRevision;
import io.coxswain.server.statemachine.watch.WatchFeed;
import io.coxswain.server.storage.wal.LogCommand;
import io.coxswain.server.storage.wal.LogIdentity;
import io.coxswain.server.storage.wal.LogSnapshot;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// Rules of `docs/dev/durability.md` that no other test is named for.
class DataDirectoryRulesTest {
  private static final long INSTALLED = 9;

  private final SeededRandomness random = new SeededRandomness(4);
  private final SimulatedDisk disk = new SimulatedDisk(random.split());
  private final StateStore.Opener stores = ModelStateStore.on(disk, random.split());
  private final NodeConfig config =
      NodeConfig.read(
          List.of(
              "--name=a",
              "--initial-advertise-peer-urls=http://a:2380",
              "--initial-cluster=a=http://a:2380,b=http://b:2380",
              "--initial-cluster-state=existing"),
          Map.of(),
          _ -> "");

  @Test
  void aStateWithoutItsLogIsRefused() throws IOException {
    new StateDirectory(disk).recoverCurrent(0);
    NewCluster genesis = NewCluster.of(config.bootstrap().cluster(), "tok");

    assertThatThrownBy(() -> new WalBootstrap(disk).bootstrap(genesis, genesis.idOf("a")))
        .isInstanceOf(StoreFault.class)
        .hasMessageContaining("DATA_MISSING");
    assertThatThrownBy(
            () -> new WalBootstrap(disk).join(new LogIdentity(1, 2), FeatureLevel.LOWEST))
        .isInstanceOf(StoreFault.class)
        .hasMessageContaining("DATA_MISSING");
    assertThat(disk.exists(DataLayout.WAL)).isFalse();
  }

  @Test
  void aLogWithoutTheStateItBeginsBehindIsRefused() {
    AppliedMetadata empty =
        new AppliedMetadata(
            0,
            0,
            new ConfState(0, List.of(), List.of()),
            timing(),
            MemberList.EMPTY,
            ClusterLevel.INITIAL);

    assertThatThrownBy(() ->
            StartupChecks.requireNoGapBeforeWal(
                empty, new LogSnapshot(INSTALLED, 2, List.of(1L), List.of())))
        .isInstanceOf(StoreFault.class)
        .hasMessageContaining("DATA_MISSING");
    StartupChecks.requireNoGapBeforeWal(empty, LogSnapshot.INITIAL);
  }

  @Test
  void whoWasNotAddedDoesNotJoin() {
    UrlComparison asWritten = new UrlComparison(Optional::of);
    Bootstrap birth = new Bootstrap(disk, config, random, asWritten);

    assertThatThrownBy(() -> birth.plan(_ -> clusterOf("http://b:2380")))
        .isInstanceOf(ConfigRefused.class)
        .hasMessageContaining("the cluster has no member with the peer URLs");
  }

  /// Added under a name, listed under its address: etcd finds the member, too.
  @Test
  void whoJoinsIsKnownByItsHostAsWellAsByItsAddress() throws Exception {
    UrlComparison names =
        new UrlComparison(
            host -> Optional.of(host.equals("a") || host.equals("a.example") ? "10.0.0.1" : host));
    Bootstrap birth = new Bootstrap(disk, config, random, names);

    assertThat(
            birth
                .plan(_ -> clusterOf("http://b:2380", "http://10.0.0.1:2380"))
                .identity()
                .memberId())
        .isEqualTo(2);
    assertThatThrownBy(
            () -> birth.plan(_ -> clusterOf("http://a.example:2380", "http://10.0.0.1:2380")))
        .as("two members behind one address: which of them is meant can't be told")
        .isInstanceOf(ConfigRefused.class);
  }

  @Test
  void aMemberWithASiteIsNotTakenForAnotherBehindTheSameGateway() throws Exception {
    List<String> flags =
        List.of(
            "--name=a",
            "--site=west",
            "--initial-cluster-state=existing",
            "--initial-cluster=a=https://a:2380,b=https://b:2380");
    Bootstrap joiner =
        new Bootstrap(
            disk,
            NodeConfig.read(flags, Map.of(), _ -> ""),
            random,
            new UrlComparison(_ -> Optional.of("10.0.0.1")));

    assertThatThrownBy(() -> joiner.plan(_ -> clusterOf("https://b:2380")))
        .hasMessageContaining("the cluster has no member with the peer URLs");
    assertThat(
            joiner.plan(_ -> clusterOf("https://b:2380", "https://a:2380")).identity().memberId())
        .isEqualTo(2);
  }

  /// Members 1, 2 and so on.
  private static Bootstrap.ClusterFinder.Cluster clusterOf(String... peerUrls) {
    List<Membership.Member> members = new ArrayList<>();
    for (String url : peerUrls) {
      members.add(
          MemberList.ofMessage(
              Member.newBuilder().setID(members.size() + 1L).addPeerURLs(url).build()));
    }
    return new Bootstrap.ClusterFinder.Cluster(
        5, new MemberList(1, members, Set.of()), FeatureLevel.LOWEST);
  }

  @Test
  void addressesOfTwoClustersAreRefused() {
    RecallReply one =
        RecallReply.newBuilder()
            .setClusterId(0xa)
            .setMembershipIndex(3)
            .addMembers(Member.newBuilder().setID(1))
            .build();
    RecallReply other = one.toBuilder().setClusterId(0xb).setMembershipIndex(9).build();

    assertThatThrownBy(() -> RemotePeers.newestCluster(List.of(one, other)))
        .isInstanceOf(ConfigRefused.class)
        .hasMessageContaining("more than one cluster: a, b");
    assertThat(RemotePeers.newestCluster(List.of(one, one)).orElseThrow().id()).isEqualTo(0xa);
    assertThat(RemotePeers.newestCluster(List.of())).isEmpty();
  }

  /// The log notes it, then the pointer is switched: between the two the power may go.
  @Test
  void anInstallationThatTheLogHasNotedIsFinishedAtTheNextStart() throws IOException {
    StateDirectory home = new StateDirectory(disk);
    String before = home.recoverCurrent(0);
    arrived(home);
    disk.crash();

    assertThat(new StateDirectory(disk).recoverCurrent(INSTALLED))
        .isEqualTo(home.directoryOf(INSTALLED))
        .isNotEqualTo(before);
    assertThat(disk.exists(before)).isFalse();
  }

  @Test
  void anInstallationThatTheLogHasNotNotedIsDiscarded() throws IOException {
    StateDirectory home = new StateDirectory(disk);
    String before = home.recoverCurrent(0);
    arrived(home);
    disk.crash();

    assertThat(new StateDirectory(disk).recoverCurrent(0)).isEqualTo(before);
    assertThat(disk.exists(home.directoryOf(INSTALLED))).isFalse();
  }

  /// A snapshot is there, complete and on disk.
  private void arrived(StateDirectory home) throws IOException {
    DirectoryIds.createMemberDirectory(disk);
    disk.createDirectories("member/incoming");
    try (Disk.File file = disk.create("member/incoming/f")) {
      file.sync();
    }
    disk.syncDirectory("member/incoming");
    home.adoptSnapshot("member/incoming", INSTALLED);
  }

  /// A flush that failed may have written anything: what the log then let go of would be nowhere.
  @Test
  void theLogIsHeldForAFollowerOnlyWithinItsLimits() throws IOException {
    try (AppliedState state = state()) {
      long needed = state.appliedMetadata().index() - 10;
      assertThat(heldAfter(state, needed, 10)).isEqualTo(needed);
      assertThat(heldAfter(state, needed, 9)).isEqualTo(Long.MAX_VALUE);
    }
  }

  private long heldAfter(AppliedState state, long needed, long entriesMax) throws IOException {
    List<LogCommand> asked = new ArrayList<>();
    new StateFlusher(
            new ReservedDisk(disk, 1000, random),
            state,
            new StateFlusher.Retention(1, () -> needed, entriesMax),
            new RecordedMailbox<>(asked))
        .on(new StateFlusher.Task.Flush(state.appliedMetadata()));
    return ((LogCommand.Release) asked.getFirst()).heldAfter();
  }

  @Test
  void theLogLetsGoOfNothingThatIsNotFlushed() throws IOException {
    List<LogCommand> asked = new ArrayList<>();
    try (AppliedState state = state()) {
      StateFlusher flusher =
          new StateFlusher(
              new ReservedDisk(disk, 1000, random),
              state,
              new StateFlusher.Retention(1, () -> Long.MAX_VALUE, 0),
              new RecordedMailbox<>(asked));
      flusher.on(new StateFlusher.Task.Flush(state.appliedMetadata()));
      assertThat(asked).hasSize(1);

      disk.trouble().limitFreeBytes(900);
      flusher.on(new StateFlusher.Task.Flush(state.appliedMetadata()));
      assertThat(asked).as("what doesn't fit is not tried").hasSize(1);
      disk.trouble().limitFreeBytes(1 << 20);

      disk.trouble().failSyncsAfter(0);
      assertThatThrownBy(() -> flusher.on(new StateFlusher.Task.Flush(state.appliedMetadata())))
          .isInstanceOf(StoreFault.class)
          .hasMessageContaining("STATE_WRITE_FAILED");
      assertThat(asked).hasSize(1);
    }
  }

  /// Until consensus hears that a snapshot is in place, it takes no entries; so nobody may go on who can't say it.
  @Test
  void aStepOfAnInstallationThatNoLaneTakesEndsTheMember() throws IOException {
    SnapshotMeta meta = new SnapshotMeta(1, 1, new ConfState(0, List.of(1L), List.of()), timing());
    StateDirectory home = new StateDirectory(disk);
    List<LogCommand> logged = new ArrayList<>();
    try (AppliedState state = state()) {
      SnapshotInstaller snapshots =
          new SnapshotInstaller(
              home,
              state,
              new RecordedMailbox<>(logged),
              new Full<>(),
              new StateReports(new Full<>()));
      snapshots.begin(meta);
      LogCommand.Install install = (LogCommand.Install) logged.getFirst();
      assertThatThrownBy(install.onDisk()::run)
          .hasMessageContaining("the applier is not accepting work");

      state.apply(List.of(new Entry(1, 1, new Payload.Empty())));
      state.checkpoint(home.directoryOf(1));
      assertThatThrownBy(() -> snapshots.finish(meta))
          .hasMessageContaining("consensus is not accepting work");
    }
  }

  private TimingHistory timing() {
    return TimingHistory.of(MemberCore.configuredTiming(config.timing()));
  }

  private AppliedState state() throws IOException {
    WatchFeed nobody =
        new WatchFeed() {
          @Override
          public void onApplied(List<AppliedRevision> revisions) {}

          @Override
          public void restartAt(long revision) {}
        };
    return new AppliedState(
        stores,
        new StateDirectory(disk).recoverCurrent(0),
        new ReplicatedState.StateMachineDependencies(
            new LeaseStore(() -> {}, MemoryPlan.DEFAULT),
            nobody,
            WorkObserver.NONE,
            WaitingClients.ALL),
        MemberCore.configuredTiming(config.timing()),
        MemoryPlan.DEFAULT);
  }

  /// Takes nothing in.
  private record Full<E>() implements Mailbox<E> {
    @Override
    public boolean offer(E event) {
      return false;
    }

    @Override
    public boolean offerUrgent(E event) {
      return false;
    }

    @Override
    public int size() {
      return 0;
    }
  }
}
