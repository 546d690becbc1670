package io.coxswain.server.cluster.bootstrap;

import io.coxswain.raft.ConfChange;
import io.coxswain.raft.ConfState;
import io.coxswain.raft.Entry;
import io.coxswain.raft.HardState;
import io.coxswain.raft.MemberId;
import io.coxswain.raft.Payload;
import io.coxswain.raft.Timing;
import io.coxswain.server.base.config.InitialCluster;
import io.coxswain.server.base.config.RestoreConfig;
import io.coxswain.server.base.disk.DataLayout;
import io.coxswain.server.base.version.FeatureLevel;
import io.coxswain.server.base.world.Disk;
import io.coxswain.server.base.world.StateStore;
import io.coxswain.server.cluster.backup.EtcdDatabase;
import io.coxswain.server.cluster.backup.SnapshotImport;
import io.coxswain.server.cluster.state.StateDirectory;
import io.coxswain.server.limits.memory.MemoryPlan;
import io.coxswain.server.statemachine.apply.AlarmStore;
import io.coxswain.server.statemachine.apply.AppliedMetadata;
import io.coxswain.server.statemachine.apply.EtcdLogTranslator;
import io.coxswain.server.statemachine.apply.MetadataRecords;
import io.coxswain.server.statemachine.apply.ReplicatedState;
import io.coxswain.server.statemachine.contract.Membership.Member;
import io.coxswain.server.statemachine.membership.EtcdMembership;
import io.coxswain.server.statemachine.membership.MemberList;
import io.coxswain.server.storage.wal.LogSnapshot;
import io.coxswain.server.storage.wal.ReadOnlyLog;
import io.coxswain.server.storage.wal.RecoveredLog;
import io.coxswain.server.storage.wal.WriteAheadLog;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Converts an etcd member's data directory, preserving its IDs, term, vote and Raft log.
///
/// etcd's database becomes the state store. The entries after its applied index are translated and
/// written to the WAL, whether or not they are committed. Raft commits or replaces them after
/// startup.
public final class EtcdConversion {
  private static final long BATCH_BYTES = 4 << 20;

  private final ReadOnlyLog etcdLog;
  private final RecoveredLog recovered;
  private final EtcdDatabase database;

  /// The member's settings that the conversion needs.
  public record Settings(MemoryPlan memory, Timing timing, int learnersMax) {}

  public EtcdConversion(ReadOnlyLog etcdLog, EtcdDatabase database) {
    this.etcdLog = etcdLog;
    this.recovered = etcdLog.recoveredLog();
    this.database = database;
  }

  /// Returns the path of the database that matches the WAL. That may be a received snapshot,
  /// because etcd records it in the WAL before it replaces `db`.
  public static String databasePath(Disk data, RecoveredLog log) throws IOException {
    long snapshot = log.snapshot().index();
    String received = "%s/%016x.snap.db".formatted(DataLayout.ETCD_SNAP, snapshot);
    try (Disk.File file = data.open(DataLayout.ETCD_DATABASE)) {
      return data.exists(received) && new EtcdDatabase(file).appliedIndex() < snapshot
          ? received
          : DataLayout.ETCD_DATABASE;
    }
  }

  /// Converts etcd's data and writes it to `target`. All files are durable when this returns.
  ///
  /// @param target an empty data directory
  /// @throws IllegalArgumentException with the reason, if etcd's files contradict each other or
  ///     come from an unsupported release
  public void run(Disk target, StateStore.Opener stores, Settings settings) throws IOException {
    if (isFreshEtcdutlRestore()) {
      var _ =
          new Restore(target, stores, settings.memory(), settings.timing()).run(toRestoreRequest());
      return;
    }
    long term = appliedTerm();
    MemberList members = members(recovered.lastIndex());
    Restore.begin(target);
    try (StateStore store = stores.open(new StateDirectory(target).recoverCurrent(0))) {
      writeState(store, members, term, settings);
      writeLog(target, members.toConfState(), term, newTranslator(store, members, settings));
    }
    // Record the highest data format. The leader raises the feature level once every member reports
    // that format.
    Restore.finish(target, FeatureLevel.HIGHEST);
  }

  /// Reads and validates everything that [#run] converts, and writes nothing.
  ///
  /// @param walEnd the WAL's last index after the database was opened; a running etcd keeps appending
  /// @throws IllegalArgumentException as [#run] does
  public SnapshotImport.Summary dryRun(Settings settings, long walEnd) throws IOException {
    StateStore store = new DiscardingStateStore();
    if (isFreshEtcdutlRestore()) {
      var _ = toRestoreRequest();
    } else {
      long term = appliedTerm();
      MemberList members = members(walEnd);
      EtcdLogTranslator translator = newTranslator(store, members, settings);
      for (long next = members.index() + 1; next <= lastValidIndex(members.index(), term); ) {
        for (Entry entry : etcdLog.read(next, BATCH_BYTES)) {
          next = translator.translate(entry).index() + 1;
        }
      }
    }
    return importData(store, settings);
  }

  private static EtcdLogTranslator newTranslator(
      StateStore store, MemberList members, Settings settings) throws IOException {
    return new EtcdLogTranslator(
        store,
        new EtcdMembership(members, settings.learnersMax()),
        settings.timing().electionNanos());
  }

  private SnapshotImport.Summary importData(StateStore store, Settings settings)
      throws IOException {
    return SnapshotImport.run(
        database.newDataReader(), store, settings.memory(), EtcdLogTranslator::translate);
  }

  /// Returns the index of the last entry to convert. If the WAL's term at the applied index differs
  /// from the database's, the WAL's later entries are stale and are left out.
  private long lastValidIndex(long applied, long term) {
    return recovered.entries().termAt(applied) == term ? recovered.lastIndex() : applied;
  }

  /// Whether `etcdutl snapshot restore` created the directory, and etcd has not voted or written
  /// since.
  private boolean isFreshEtcdutlRestore() {
    return Bootstrap.isNewlyRestored(recovered)
        && recovered.lastIndex() == recovered.snapshot().index();
  }

  /// Builds a request to restore etcd's database as a snapshot, which derives new cluster and
  /// member IDs from the data. The IDs from `etcdutl` do not depend on the data, so keeping them
  /// would let members restored from different snapshots form one cluster.
  private Restore.Request toRestoreRequest() throws IOException {
    Map<String, List<URI>> members = new LinkedHashMap<>();
    for (Member member : database.members().members()) {
      members.put(
          Long.toHexString(member.id()), member.peerUrls().stream().map(URI::create).toList());
    }
    String self = Long.toHexString(recovered.identity().memberId());
    require(members.containsKey(self), "its database does not list the member " + self);
    return new Restore.Request(
        self,
        new InitialCluster(members, ""),
        Long.toHexString(recovered.identity().clusterId()),
        database::asSnapshot,
        0,
        RestoreConfig.Users.KEEP,
        RestoreConfig.Follows.NONE);
  }

  /// The term of the last entry in the database, which can be ahead of the WAL after a crash.
  private long appliedTerm() throws IOException {
    long applied = database.appliedIndex();
    require(
        applied == 0 || database.appliedTerm() > 0,
        "its database was written by etcd 3.4 or older");
    require(
        applied >= recovered.snapshot().index(),
        "its database ends at entry %d, before the WAL's snapshot at entry %d"
            .formatted(applied, recovered.snapshot().index()));
    return applied <= recovered.hardState().commit()
        ? recovered.entries().termAt(applied)
        : database.appliedTerm();
  }

  private MemberList members(long walEnd) throws IOException {
    MemberList stored = database.members();
    if (stored.index() == 0) {
      return MemberList.EMPTY;
    }
    LogSnapshot snapshot = recovered.snapshot();
    boolean snapshotHasMembers = snapshot.index() == 0 || !snapshot.voters().isEmpty();
    boolean walIsComplete = stored.index() <= walEnd;
    if (database.isFrom36OrLater() && !(snapshotHasMembers && walIsComplete)) {
      return stored;
    }
    require(snapshotHasMembers, "the last snapshot in its WAL was written by etcd 3.4 or older");
    require(walIsComplete, "its WAL lacks entries that its database holds");
    List<ConfChange> changes = new ArrayList<>();
    for (Entry entry : recovered.membershipChanges()) {
      if (entry.index() <= stored.index()
          && entry.payload() instanceof Payload.Membership(ConfChange change)) {
        changes.add(change);
      }
    }
    return EtcdMembership.correctMemberList(
        stored, new ConfState(0, snapshot.voters(), snapshot.learners()), changes);
  }

  private void writeState(StateStore store, MemberList members, long term, Settings settings)
      throws IOException {
    var _ = importData(store, settings);
    AppliedMetadata empty = ReplicatedState.readAppliedMetadata(store, settings.timing());
    try (StateStore.Batch batch = store.newBatch()) {
      MetadataRecords.put(
          batch,
          empty,
          new AppliedMetadata(
              members.index(),
              term,
              members.toConfState(),
              empty.timing(),
              members,
              empty.features()));
      database.alarms().forEach(alarm -> AlarmStore.put(batch, alarm));
      store.write(batch);
    }
    store.flush();
  }

  private void writeLog(Disk target, ConfState conf, long term, EtcdLogTranslator translator)
      throws IOException {
    long applied = conf.index();
    long last = lastValidIndex(applied, term);
    try (WriteAheadLog log = WriteAheadLog.create(target, DataLayout.WAL, recovered.identity())) {
      log.appendSnapshot(new LogSnapshot(applied, term, conf.voters(), conf.learners()));
      for (long next = applied + 1; next <= last; ) {
        List<Entry> entries = etcdLog.read(next, BATCH_BYTES);
        for (Entry entry : entries) {
          log.append(List.of(translator.translate(entry)));
        }
        log.sync();
        next = entries.getLast().index() + 1;
      }
      HardState state = recovered.hardState();
      long commit = Math.max(state.commit(), applied);
      log.setHardState(
          term > state.term()
              ? new HardState(term, MemberId.NONE, commit)
              : new HardState(state.term(), state.vote(), commit));
    }
  }

  private static void require(boolean condition, String message) {
    if (!condition) {
      throw new IllegalArgumentException(message);
    }
  }
}
