package io.coxswain.server.apply;

import com.google.protobuf.MessageLite;
import io.coxswain.api.admin.SetTimingResponse;
import io.coxswain.api.error.WireError;
import io.coxswain.api.etcd.AlarmMember;
import io.coxswain.api.etcd.EmptyResponse;
import io.coxswain.api.membership.ClusterMemberAttrSetRequest;
import io.coxswain.api.migration.ImportState;
import io.coxswain.api.raftpb.FeatureLevelChange;
import io.coxswain.api.raftpb.TenantChange;
import io.coxswain.api.site.CoordinationRecord;
import io.coxswain.api.standby.LogPosition;
import io.coxswain.api.standby.StandbyState;
import io.coxswain.raft.Bytes;
import io.coxswain.raft.ConfChange;
import io.coxswain.raft.Entry;
import io.coxswain.raft.Payload;
import io.coxswain.raft.Timing;
import io.coxswain.raft.TimingHistory;
import io.coxswain.server.auth.AccessRules;
import io.coxswain.server.auth.AuthStore;
import io.coxswain.server.contract.ClusterRole;
import io.coxswain.server.contract.Proposals.Applied;
import io.coxswain.server.contract.RequestFailed;
import io.coxswain.server.lease.LeaseStore;
import io.coxswain.server.membership.ConfigChangeContext;
import io.coxswain.server.membership.MemberList;
import io.coxswain.server.mvcc.KvWrites;
import io.coxswain.server.tenant.TenantMeters;
import io.coxswain.server.watch.WatchFeed;
import io.coxswain.server.world.StateStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// The state machine on a state store.
///
/// A group of entries becomes one batch: keys, leases, alarms, members, timing, and the index it stands
/// at. When the batch is written, readers are shown the new state, then the watchers are fed, then the
/// lessor is told; only then does [#apply] answer, so a client that has its answer finds all of it.
///
/// An entry with a large effect is written in several batches, the index with the last of them
/// ([Group]). Nobody sees the others until then: readers stay at the earlier revision, and a start
/// undoes them.
///
/// If anything throws, nothing of the group was published and the process must end: what lies in memory
/// may be ahead of the store. A restart goes on from the last batch that was flushed, with the entries
/// after its index, so each entry counts exactly once.
public final class ReplicatedState implements StateMachine {
  /// Records looked at for compaction beside a group: these and two for each that the group wrote, so that
  /// a sweep outruns the writes. A record costs some 5 us, and clients wait for the group.
  private static final int SWEEP_RECORDS_LEAST = 20;

  /// Records looked at in an idle moment; a request that comes then waits for the rest of them.
  private static final int SWEEP_RECORDS_IDLE = 250;

  private final StateStore store;
  private final KvWrites kv;
  private final LeaseStore leases;
  private final WatchFeed watchers;
  private final WorkObserver work;
  private final Callers callers;
  private final AlarmStore alarms;
  private final AuthStore auth;
  private final CoordinationStore coordination;
  private final Executor executor;
  private final ImportGate imports;
  private final StandbyGate standby;
  private final KeyCommands keys;
  private final TenantCommands tenants;
  private final LeaseCommands leaseCommands;
  private final LargeEntries largeEntries;
  private volatile AppliedMetadata standing;
  private volatile String clusterVersion;

  /// Changes together with the data that readers see, so that no read combines a promotion with the data before it.
  private volatile ClusterRole role;

  /// The standing of the entry that is being applied; equals [#standing] between groups.
  private AppliedMetadata working;

  private ReplicatedState(StateStore store, KvWrites kv, Neighbours neighbours, Loaded loaded) {
    this.store = store;
    this.kv = kv;
    this.leases = neighbours.leases();
    this.watchers = neighbours.watchers();
    this.work = neighbours.work();
    this.callers = neighbours.callers();
    this.alarms = loaded.alarms();
    this.auth = loaded.auth();
    this.coordination = loaded.coordination();
    this.tenants = new TenantCommands(kv.tenantAccounts(), leases, neighbours.tenantMeters());
    this.keys = new KeyCommands(kv, leases, tenants);
    this.leaseCommands = new LeaseCommands(leases, keys, tenants);
    this.largeEntries = neighbours.largeEntries();
    // The order in which a command is judged.
    this.standby =
        new StandbyGate(
            loaded.standby(),
            keys,
            new AccessRules(loaded.auth(), neighbours.leases()::sortedKeysOf),
            this::carryOut);
    this.imports = new ImportGate(loaded.imports(), leases, keys, standby);
    this.executor = new CorruptGate(alarms::isRaised, new NoSpaceGate(alarms::isRaised, imports));
    this.standing = loaded.standing();
    this.working = loaded.standing();
    this.clusterVersion = loaded.clusterVersion();
    this.role = workingRole();
  }

  /// Who works beside the state.
  ///
  /// @param leases what is granted now
  /// @param watchers told of every revision
  /// @param work looks on
  /// @param callers get answers
  /// @param tenantMeters count the requests that exceed a limit
  public record Neighbours(
      LeaseStore leases,
      WatchFeed watchers,
      WorkObserver work,
      Callers callers,
      TenantMeters tenantMeters,
      LargeEntries largeEntries) {
    public Neighbours(LeaseStore leases, WatchFeed watchers, WorkObserver work, Callers callers) {
      this(leases, watchers, work, callers, new TenantMeters(), LargeEntries.NONE);
    }
  }

  /// Opens what the store holds, the leases into the neighbours' book.
  ///
  /// @param kv on the same store
  /// @param configured the timing to go by while none was ever replicated
  public static ReplicatedState open(
      StateStore store, KvWrites kv, Neighbours neighbours, Timing configured) throws IOException {
    try (StateStore.View view = store.view()) {
      Loaded loaded =
          new Loaded(
              MetadataRecords.load(view, configured),
              AlarmStore.load(view),
              AuthStore.load(view),
              CoordinationStore.load(view),
              ImportGate.load(view),
              StandbyGate.load(view),
              MetadataRecords.loadVersion(view));
      neighbours.leases().load(view);
      return new ReplicatedState(store, kv, neighbours, loaded);
    }
  }

  /// Where a store stands, without loading the rest of it.
  ///
  /// @param configured the timing to answer while none was ever replicated
  public static AppliedMetadata standingOf(StateStore store, Timing configured) throws IOException {
    try (StateStore.View view = store.view()) {
      return MetadataRecords.load(view, configured);
    }
  }

  @Override
  public AppliedMetadata standing() {
    return standing;
  }

  /// The alarms that are raised. Thread-safe.
  public List<AlarmMember> alarms() {
    return alarms.raised();
  }

  /// Thread-safe.
  public ClusterRole role() {
    return role;
  }

  private ClusterRole workingRole() {
    return switch (standby.role()) {
      case PRIMARY -> imports.isFollowing() ? ClusterRole.IMPORTING : ClusterRole.PRIMARY;
      case STANDBY -> ClusterRole.STANDBY;
      case FENCED, UNRECOGNIZED -> ClusterRole.FENCED;
    };
  }

  /// The users and roles. Thread-safe.
  public AuthStore auth() {
    return auth;
  }

  /// Thread-safe.
  public CoordinationRecord coordination() {
    return coordination.current();
  }

  /// What the members have agreed to speak; empty before they did. Thread-safe.
  public String clusterVersion() {
    return clusterVersion;
  }

  @Override
  public List<Outcome> apply(List<Entry> entries) {
    List<Outcome> outcomes = new ArrayList<>(entries.size());
    try (Group group = new Group(store, standing.index())) {
      for (Entry entry : entries) {
        outcomes.add(apply(entry, group));
        if (group.isFull()) {
          break;
        }
      }
      publish(group);
    }
    largeEntries.finished();
    return outcomes;
  }

  /// Shows what has been applied so far, if there is anything new.
  private void publish(Group group) {
    if (working.index() == standing.index()) {
      return;
    }
    if (kv.compactionPending()) {
      kv.compactStep(group.records(), SWEEP_RECORDS_LEAST + 2 * group.changes());
    }
    write(group);
    group.feed(watchers);
    leases.announce();
  }

  @Override
  public boolean tidy() {
    if (!kv.compactionPending()) {
      return false;
    }
    try (Group idle = new Group(store, standing.index())) {
      WorkObserver.Timer timer = work.sweep();
      kv.compactStep(idle.records(), SWEEP_RECORDS_IDLE);
      write(idle);
      timer.ended(true);
    }
    return kv.compactionPending();
  }

  private void write(Group group) {
    kv.seal(group.batch());
    MetadataRecords.put(group.batch(), standing, working);
    group.write();
    kv.publish();
    role = workingRole();
    standing = working;
    work.compacting(kv.compactionPending());
  }

  private Outcome apply(Entry entry, Group group) {
    if (entry.index() != working.index() + 1) {
      throw new IllegalStateException(
          "entry %d can't follow %d: each is applied once, in order"
              .formatted(entry.index(), working.index()));
    }
    if (entry.sizeBytes() > Group.BYTES_MAX) {
      largeEntries.started(entry);
    }
    group.begin(entry);
    Outcome outcome = execute(entry, group);
    group.end();
    working = working.at(entry.index(), entry.term());
    return outcome;
  }

  private Outcome execute(Entry entry, Group group) {
    try {
      return switch (entry.payload()) {
        case Payload.Empty _ -> new Outcome.Silent();
        case Payload.Command(Bytes bytes) -> carryOut(bytes, entry, group);
        case Payload.Membership(ConfChange change) -> change(change, entry);
        case Payload.Retiming(Timing timing, Bytes context) ->
            retime(timing, context, entry, group);
      };
    } catch (RuntimeException | StackOverflowError | AssertionError failure) {
      throw ApplyFailure.of(entry, failure);
    }
  }

  private Outcome carryOut(Bytes bytes, Entry entry, Group group) {
    Request request = Request.decode(bytes, entry.index());
    group.onFirstPiece(() -> {
      largeEntries.started(entry);
      callers.waiting().takesLong(request.proposer(), request.requestId());
    });
    tenants.countWrite(request.caller().user());
    group.begin(request.caller(), callers.answerTo(request));
    WorkObserver.Timer timer = work.request(request.command().kind());
    Result result = executor.execute(request.command(), group);
    timer.ended(isSuccess(result));
    if (group.answer().isExceeded()) {
      return new Outcome.Unanswerable(request.proposer(), request.requestId());
    }
    return switch (result) {
      case Result.Done(var response, long revision) ->
          new Outcome.Answered(
              request.proposer(),
              request.requestId(),
              new Applied(revision, entry.term(), response));
      case Result.Refused(var error) ->
          new Outcome.Refused(request.proposer(), request.requestId(), error);
    };
  }

  /// As etcd counts: that a revision is compacted already is no failure.
  private static boolean isSuccess(Result result) {
    return switch (result) {
      case Result.Done _ -> true;
      case Result.Refused(var error) -> error == WireError.COMPACTED;
    };
  }

  private Result carryOut(Command command, Group group) {
    return switch (command) {
      case Command.Put(var request) -> keys.put(request, group);
      case Command.DeleteRange(var request) -> keys.deleteRange(request, group);
      case Command.Txn(var request) -> keys.txn(request, group);
      case Command.Compact(var request) -> keys.compact(request, group);
      case Command.GrantLease(var request) ->
          leaseCommands.grant(request, ttlSecondsMin(), working.features().level(), group);
      case Command.RevokeLease(var request) -> leaseCommands.revoke(request, group);
      case Command.CheckpointLeases(var request) -> leaseCommands.checkpoint(request, group);
      case Command.Alarm(var request) ->
          new Result.Done(alarms.carryOut(request, group.batch()), keys.revision(group));
      case Command.SetClusterVersion(var request) -> {
        clusterVersion = request.getVer();
        MetadataRecords.putVersion(group.batch(), clusterVersion);
        yield nothing(group);
      }
      case Command.RaiseFeatureLevel(var request) -> raise(request, group);
      case Command.ChangeTenants(var request) -> changeTenants(request, group);
      case Command.UpdateCoordination(var next) ->
          new Result.Done(coordination.update(next, group.batch()), keys.revision(group));
      case Command.PublishMember(var request) -> publish(request, group);
      case Command.ChangeAuth(_, var request) -> changeAuth(request, group);
      case Command.Import changes -> imports.carryOut(changes, group);
      case Command.Standby change ->
          standby.carryOut(change, position(group), working.features(), group);
    };
  }

  /// A standby grants only its primary's leases.
  private long ttlSecondsMin() {
    return standby
        .primary()
        .map(at -> LeaseCommands.ttlSecondsMin(at.getTimingEpoch(), at.getElectionNanos()))
        .orElseGet(() -> LeaseCommands.ttlSecondsMin(working.timing().current()));
  }

  /// The entry that is being applied.
  private LogPosition position(Group group) {
    Timing timing = working.timing().current();
    // Before the first replicated timing, each member has that of its own flags.
    return LogPosition.newBuilder()
        .setIncarnation(working.features().incarnation())
        .setIndex(group.index())
        .addAllAlarms(alarms.raised())
        .setTimingEpoch(timing.epoch())
        .setElectionNanos(timing.epoch() == 0 ? 0 : timing.electionNanos())
        .build();
  }

  private Result changeTenants(TenantChange request, Group group) {
    // The history is counted in the store, so the earlier entries of the group must be there.
    publish(group);
    return new Result.Done(tenants.change(request, group.batch()), keys.revision(group));
  }

  private Result changeAuth(MessageLite request, Group group) {
    try {
      return new Result.Done(
          auth.carryOut(request, group.index(), group.batch()), keys.revision(group));
    } catch (RequestFailed refused) {
      return new Result.Refused(refused.error());
    }
  }

  private Result publish(ClusterMemberAttrSetRequest request, Group group) {
    MemberList members =
        working.members().published(request.getMemberID(), request.getMemberAttributes());
    working = working.with(working.conf(), members);
    return nothing(group);
  }

  private Result raise(FeatureLevelChange request, Group group) {
    working =
        working.with(
            LevelEntries.apply(working.features(), request, group.index(), keys.revision(group)));
    return nothing(group);
  }

  private Result nothing(Group group) {
    return new Result.Done(EmptyResponse.getDefaultInstance(), keys.revision(group));
  }

  /// Consensus has switched to the new membership when the entry committed; here it becomes part of the
  /// state, by the same rule.
  private Outcome change(ConfChange change, Entry entry) {
    MemberList members = working.members().after(working.conf(), change, entry.index());
    working = working.with(working.conf().after(change, entry.index()), members);
    ConfigChangeContext context = ConfigChangeContext.decode(change.memberId(), change.context());
    return new Outcome.MembersChanged(context.proposer(), context.requestId(), members);
  }

  /// As with membership. The answer says what is in force now: whoever asked for another epoch sees that
  /// it was not granted.
  private Outcome retime(Timing timing, Bytes context, Entry entry, Group group) {
    TimingHistory history = working.timing().advance(timing);
    working = working.with(history);
    Request.Origin origin = Request.originOf(context, entry.index());
    return new Outcome.Answered(
        origin.proposer(),
        origin.requestId(),
        new Applied(
            keys.revision(group),
            entry.term(),
            SetTimingResponse.newBuilder()
                .setTiming(ReplayStarts.toWire(history.current()))
                .build()));
  }

  /// What a store held when it was opened.
  private record Loaded(
      AppliedMetadata standing,
      AlarmStore alarms,
      AuthStore auth,
      CoordinationStore coordination,
      ImportState imports,
      StandbyState standby,
      String clusterVersion) {}
}
