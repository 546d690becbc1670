package io.coxswain.server.node;

import io.coxswain.api.telemetry.TimingPolicy;
import io.coxswain.server.config.NodeConfig;
import io.coxswain.server.consensus.ConsensusLoop;
import io.coxswain.server.consensus.ConsensusViews;
import io.coxswain.server.consensus.LeaseProposer;
import io.coxswain.server.consensus.LogReports;
import io.coxswain.server.consensus.MembershipProposer;
import io.coxswain.server.consensus.RequestProposer;
import io.coxswain.server.consensus.StateReports;
import io.coxswain.server.contract.Hashes;
import io.coxswain.server.contract.LeaderFeed;
import io.coxswain.server.contract.Membership;
import io.coxswain.server.fairness.WriteScheduler;
import io.coxswain.server.forward.LeaseForwarding;
import io.coxswain.server.health.HealthMonitor;
import io.coxswain.server.lease.Lessor;
import io.coxswain.server.memory.Share;
import io.coxswain.server.monitor.AutoCompactor;
import io.coxswain.server.monitor.ClusterMonitor;
import io.coxswain.server.monitor.CorruptionChecker;
import io.coxswain.server.monitor.DiskSpaceMonitor;
import io.coxswain.server.monitor.FeatureLevels;
import io.coxswain.server.monitor.LeadershipNotifier;
import io.coxswain.server.monitor.OwnAttributes;
import io.coxswain.server.monitor.StateFiles;
import io.coxswain.server.pacing.Pacer;
import io.coxswain.server.state.AppliedState;
import io.coxswain.server.state.Applier;
import io.coxswain.server.state.ObservedState;
import io.coxswain.server.state.SnapshotInstaller;
import io.coxswain.server.state.StateDirectory;
import io.coxswain.server.state.StateFlusher;
import io.coxswain.server.tuning.OwnTelemetry;
import io.coxswain.server.tuning.QueueMeter;
import io.coxswain.server.tuning.Tuner;
import io.coxswain.server.tuning.WriteRateMeter;
import io.coxswain.server.version.FormatFile;
import io.coxswain.server.wal.LogWriter;
import io.coxswain.server.wal.WriteAheadLog;
import io.coxswain.server.watch.WatchLane;
import java.io.IOException;
import java.net.URI;
import java.util.Optional;

/// Creates a member's lanes with their mailboxes and dependencies. [MemberCore] starts them.
final class LaneFactory {
  /// etcd fragments a watch response, if the watcher allows it, above the maximum request size plus
  /// this gRPC overhead.
  private static final long WATCH_FRAGMENT_OVERHEAD_BYTES = 512 << 10;

  private final Environment world;
  private final Mailboxes lanes;
  private final NodeConfig config;
  private final RecoveredMember found;
  private final AppliedState state;
  private final MemberCore.Outside outside;
  private final ConsensusViews views;
  private final RequestProposer requests;

  LaneFactory(
      Environment world,
      Mailboxes lanes,
      NodeConfig config,
      RecoveredMember found,
      MemberCore.Outside outside) {
    this.world = world;
    this.lanes = lanes;
    this.config = config;
    this.found = found;
    this.state = found.state();
    this.outside = outside;
    this.views = new ConsensusViews(found.raft().status(), world.clock().nanoTime());
    this.requests =
        new RequestProposer(
            found.memberId(),
            config.limits().maxRequestBytes(),
            world.clock(),
            found.ids(),
            found.pending(),
            lanes.consensus(),
            () -> new RequestProposer.Backlog(views.view().commit(), state.standing().index()),
            () -> state.standing().features().level());
  }

  RequestProposer requests() {
    return requests;
  }

  Pacer pacer() {
    return new Pacer(world.clock(), () -> state.tenantSpace().tenants(), state.tenantMeters());
  }

  WriteScheduler writeScheduler() {
    return new WriteScheduler(world.clock(), () -> state.tenantSpace().tenants().anyEnforced());
  }

  Lessor lessor(Pacer pacer) {
    return new Lessor(
        lanes.lessor(),
        found.leases(),
        new LeaseProposer(requests, lanes.consensus(), state::role),
        world.clock(),
        outside.peers().deadlines()::revocationRetry,
        config.features().leaseCheckpoints(),
        pacer);
  }

  LeaseForwarding leaseDesk(Lessor lessor, LeaderFeed leaders) {
    return new LeaseForwarding(
        found.memberId(), leaders, requests, lessor, found.leases(), outside.peers().asked());
  }

  WatchLane watchLane(Pacer pacer) {
    return new WatchLane(
        lanes.watch(),
        new WatchLane.Settings(
            world.memory().plan().cacheBytes() / 2,
            config.limits().maxRequestBytes() + WATCH_FRAGMENT_OVERHEAD_BYTES,
            config.features().watchProgressNotifyInterval().toNanos()),
        state,
        state,
        world.clock(),
        world.memory(),
        pacer);
  }

  /// @param space is notified of the bytes written
  LogWriter logWriter(WriteAheadLog log, DiskSpaceMonitor space) {
    return new LogWriter(
        log,
        world.clock(),
        new LogReports(outside.measured().disk(), lanes.consensus()),
        (nanos, bytes) -> {
          outside.measured().disk().synced(nanos);
          outside.syncs().synced(nanos, bytes);
          space.wrote(bytes);
        });
  }

  StateFlusher flusher() {
    return new StateFlusher(
        world.disk(),
        state,
        new StateFlusher.Retention(
            config.limits().snapshotCatchupEntries(),
            outside.peers()::logNeededAfter,
            world.memory().plan().heldEntriesMax()),
        lanes.log());
  }

  Applier applier(LeadershipNotifier notifier) {
    StateReports progress = new StateReports(lanes.consensus());
    ApplyListener follower =
        new ApplyListener(
            found.memberId(),
            state.standing(),
            config.limits().snapshotCount(),
            lanes.flusher(),
            notifier,
            outside.peers(),
            outside.onRemoved());
    return new Applier(
        new ObservedState(state, world.clock(), outside.applied()),
        world.clock(),
        found.pending()::answer,
        progress,
        new SnapshotInstaller(
            new StateDirectory(world.disk()), state, lanes.log(), lanes.applier(), progress),
        follower);
  }

  HealthMonitor healthMonitor() {
    return new HealthMonitor(
        lanes.health(),
        new HealthMonitor.Context(
            lanes.consensus(),
            () -> state.standing().members().members(),
            () -> state.standing().index(),
            outside.peers().health(),
            outside.peers().deadlines()),
        found.raft().status(),
        world.clock());
  }

  Tuner tuner(DiskSpaceMonitor space, WriteScheduler scheduler, HealthMonitor health) {
    SpaceReport report = new SpaceReport(space, state, world.memory());
    OwnTelemetry measured =
        new OwnTelemetry(
            outside.measured(),
            outside.peers()::figures,
            outside.peers()::settling,
            new QueueMeter(scheduler, found.pending().requests()),
            config.site().getName().isEmpty()
                ? Optional.empty()
                : Optional.of(new WriteRateMeter(found.pending().requests()::registered)),
            () -> report.alarmOf(found.memberId()),
            world.clock().nanoTime());
    return new Tuner(
        lanes.tuner(),
        new Tuner.Context(
            lanes.consensus(),
            views::view,
            () -> state.standing().members().members(),
            () -> found.leases().size() > 0,
            health::health,
            measured,
            outside.peers().asked(),
            outside.peers().deadlines(),
            TimingPolicy.newBuilder()
                .setAutomatic(config.timing().automatic())
                .setFast(config.timing().fast())
                .build()),
        world.clock());
  }

  ConsensusLoop consensusLoop(ReadyHandler outlets) {
    return new ConsensusLoop(
        found.raft(),
        world.clock(),
        outlets,
        views,
        outside.peers().deadlines(),
        found.pending(),
        found.ids());
  }

  MembershipProposer membershipDesk() {
    PeerLinks peers = outside.peers();
    return new MembershipProposer(
        found.memberId(),
        world.clock(),
        found.ids(),
        found.pending(),
        lanes.consensus(),
        new MembershipProposer.World(
            () -> state.standing().members(),
            views::view,
            peers::longConnected,
            config.limits().strictReconfigCheck(),
            peers.asked()));
  }

  FeatureLevels featureLevels() throws IOException {
    return new FeatureLevels(
        new FeatureLevels.Context(
            found.memberId(), state::standing, requests, outside.peers().asked()::features),
        new FormatFile(world.disk()),
        world.randomness());
  }

  ClusterMonitor monitor(FeatureLevels levels) {
    return new ClusterMonitor(
        lanes.monitor(),
        lanes.consensus(),
        new ClusterMonitor.Context(
            found.memberId(),
            new OwnAttributes(
                config.name(),
                config.urls().advertiseClient().stream().map(URI::toString).toList(),
                config.site()),
            MemberCore.configuredTiming(config.timing()),
            requests,
            state,
            levels,
            views::view,
            outside.endStreamsThatRequireLeader()),
        world.clock());
  }

  DiskSpaceMonitor spaceWatch() {
    return new DiskSpaceMonitor(
        lanes.space(),
        world.disk(),
        new DiskSpaceMonitor.Context(
            found.memberId(),
            requests,
            state::alarms,
            new StateFiles(state, lanes.flusher()),
            () -> world.memory().isFull(Share.KEY_INDEX)),
        new DiskSpaceMonitor.Rules(
            found.limits(),
            DiskSpaceMonitor.Margin::of,
            wanted -> lanes.compactor().offerUrgent(new AutoCompactor.Event.Configure(wanted))),
        world.clock());
  }

  AutoCompactor autoCompactor() {
    return new AutoCompactor(
        lanes.compactor(),
        new AutoCompactor.Context(
            () -> views.leads() && state.role().isPrimary(), state::currentRevision, requests),
        found.limits().current().compaction(),
        world.clock());
  }

  CorruptionChecker corruptionWatch(Hashes hashes) {
    return new CorruptionChecker(
        lanes.corruption(),
        new CorruptionChecker.Context(
            found.memberId(),
            views::leads,
            hashes,
            outside.peers().asked(),
            requests,
            new CorruptionChecker.Facts(
                () ->
                    state.standing().members().members().stream()
                        .map(Membership.Member::id)
                        .toList(),
                state::alarms,
                state::compactedRevision)),
        config.features().checks(),
        world.clock());
  }
}
