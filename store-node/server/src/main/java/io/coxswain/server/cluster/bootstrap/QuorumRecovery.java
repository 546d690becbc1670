package io.coxswain.server.cluster.bootstrap;

import io.coxswain.raft.Bytes;
import io.coxswain.raft.ConfChange;
import io.coxswain.raft.ConfState;
import io.coxswain.raft.Entry;
import io.coxswain.raft.HardState;
import io.coxswain.raft.Payload;
import io.coxswain.raft.Timing;
import io.coxswain.server.base.config.NodeConfig.Bootstrap;
import io.coxswain.server.base.config.NodeConfig.Bootstrap.Recovery;
import io.coxswain.server.base.config.QuorumSurvivors;
import io.coxswain.server.base.disk.AtomicFile;
import io.coxswain.server.base.disk.DataLayout;
import io.coxswain.server.base.fault.FaultCode;
import io.coxswain.server.base.fault.StoreFault;
import io.coxswain.server.base.version.FeatureLevel;
import io.coxswain.server.base.world.Disk;
import io.coxswain.server.base.world.Randomness;
import io.coxswain.server.base.world.StateStore;
import io.coxswain.server.cluster.state.StateDirectory;
import io.coxswain.server.statemachine.apply.AppliedMetadata;
import io.coxswain.server.statemachine.apply.LevelEntries;
import io.coxswain.server.statemachine.apply.ReplicatedState;
import io.coxswain.server.statemachine.membership.ConfigChangeContext;
import io.coxswain.server.storage.wal.LogIdentity;
import io.coxswain.server.storage.wal.RecoveredLog;
import io.coxswain.server.storage.wal.WriteAheadLog;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Turns a member whose cluster has permanently lost its quorum into a single-member cluster.
/// Before the member starts, it appends committed entries in a new term that remove all other
/// members (`docs/runbooks/quorum-lost.md`, decision 010).
///
/// - `--force-new-cluster` works as in etcd (`server/etcdserver/bootstrap.go`). It keeps the
///   cluster ID, and drops the entries after both the WAL's commit index and the applied index.
/// - `--recover-quorum` keeps every entry, because the lost members may have acknowledged any of
///   them. It generates a new cluster ID, so that members of the old cluster can never join the new
///   one.
/// - `--quorum-survivors` does the same, but is set on all members. From its name and its data's
///   cluster ID, each member decides whether to recover, refuse to start, or ignore the flag. So
///   the flag may stay set permanently.
///
/// From feature level 3, each kind of recovery also gives the cluster a new incarnation ID
/// (decision 088). From level 4, the same entry raises the revision and marks it as compacted,
/// unless `--force-new-cluster` provably loses no write (decision 010).
public final class QuorumRecovery {
  private static final Logger LOG = LoggerFactory.getLogger(QuorumRecovery.class);

  /// The file that records a recovery, so that a flag left set does not repeat it after the cluster
  /// has grown again.
  private static final String MARKER = "recovered";

  private static final int READ_BYTES = 1 << 20;

  private final Disk disk;
  private final StateStore.Opener stores;
  private final Randomness randomness;
  private final Timing configured;
  private final WalReplacement replacement;
  private final AtomicFile marker;

  public QuorumRecovery(
      Disk disk, StateStore.Opener stores, Randomness randomness, Timing configured) {
    this.disk = disk;
    this.stores = stores;
    this.randomness = randomness;
    this.configured = configured;
    this.replacement = new WalReplacement(disk);
    this.marker = new AtomicFile(disk, DataLayout.MEMBER, MARKER);
  }

  /// Runs any requested recovery. Call it before anything else reads the data directory.
  ///
  /// @param name this member's name
  public void runBeforeStart(Bootstrap bootstrap, String name) throws IOException {
    recover(bootstrap.recovery());
    applyQuorumSurvivorsFlag(bootstrap.survivors(), name);
  }

  /// Completes an interrupted recovery, and then runs the requested one.
  ///
  /// @throws StoreFault `RECOVERY_REFUSED` if the recovery would be unsafe; nothing is changed then
  public void recover(Recovery mode) throws IOException {
    replacement.finish();
    if (mode == Recovery.NONE) {
      return;
    }
    if (!hasData()) {
      throw recoveryRefusedFault(
          "the data directory is empty",
          "Set this flag on a member that still has its data. Start this member without"
              + " the flag, after etcdctl member add or, if no member has data, as a new"
              + " cluster.");
    }
    WriteAheadLog.Opened opened = WriteAheadLog.open(disk, DataLayout.WAL);
    try (WriteAheadLog log = opened.log()) {
      Survivor survivor = readSurvivorState(mode, opened.recovered());
      if (survivor.alone()) {
        LOG.atWarn()
            .addKeyValue("remedy", "remove " + flagName(mode))
            .log("skipping quorum recovery: this member is already the only member");
        writeMarker(flagName(mode), survivor, opened.recovered().identity());
        return;
      }
      if (marker.exists()) {
        throw recoveryRefusedFault(
            "a quorum recovery already ran on this member (%s), and the cluster has other members again"
                .formatted(marker.readText().strip()),
            "Remove the flag. If the quorum was really lost a second time, delete %s and restart the member."
                .formatted(marker));
      }
      LogIdentity identity = becomeOnlyMember(mode, survivor, log, opened.recovered());
      LOG.atWarn()
          .addKeyValue("remedy", "remove %s now".formatted(flagName(mode)))
          .log("quorum recovery completed");
      writeMarker(flagName(mode), survivor, identity);
    }
  }

  /// Applies `--quorum-survivors` if it names this member's cluster. The survivor recovers and gets
  /// a new cluster ID. The other members refuse to start, because the old cluster could otherwise
  /// keep running alongside the new one.
  ///
  /// @param name this member's name
  /// @throws StoreFault `CLUSTER_GIVEN_UP` if another member is the survivor
  void applyQuorumSurvivorsFlag(QuorumSurvivors survivors, String name) throws IOException {
    if (survivors.nameByCluster().isEmpty() || !hasData()) {
      return;
    }
    long cluster = WriteAheadLog.readIdentity(disk, DataLayout.WAL).clusterId();
    Optional<String> chosen = survivors.survivorOf(cluster);
    if (chosen.isEmpty()) {
      return;
    }
    if (!name.equals(chosen.get())) {
      throw new StoreFault(
          FaultCode.CLUSTER_GIVEN_UP,
          "This member refuses to start from its data directory",
          "the data belongs to cluster %016x, which lost its quorum and is recovered from member %s"
              .formatted(cluster, chosen.get()),
          "The data is kept because it may contain writes that the surviving member"
              + " lacks. When you do not need it any more, start this member with an empty data"
              + " directory.");
    }
    WriteAheadLog.Opened opened = WriteAheadLog.open(disk, DataLayout.WAL);
    try (WriteAheadLog log = opened.log()) {
      Survivor survivor = readSurvivorState(Recovery.RECOVER_QUORUM, opened.recovered());
      // A sole member recovers too, because its restored volume needs the higher revision.
      writeMarker(
          "--quorum-survivors",
          survivor,
          becomeOnlyMember(Recovery.RECOVER_QUORUM, survivor, log, opened.recovered()));
    }
  }

  private boolean hasData() throws IOException {
    return new WalBootstrap(disk).exists();
  }

  /// Writes the entries that remove all other members, and returns the WAL's resulting identity.
  private LogIdentity becomeOnlyMember(
      Recovery mode, Survivor survivor, WriteAheadLog log, RecoveredLog found) throws IOException {
    if (mode != Recovery.FORCE_NEW_CLUSTER) {
      DataDirMounts.requireWalReplaceable(disk);
    }
    boolean mayLoseWrites = mode != Recovery.FORCE_NEW_CLUSTER || !survivor.keepsAllWrites(found);
    boolean bumpsRevision =
        mayLoseWrites && survivor.reachesFeatureLevel(LevelEntries.BUMP_LEVEL, log);
    List<Payload> payloads = new ArrayList<>();
    // Put the entry that starts the new incarnation first, so that no log can contain the member
    // removals without it.
    if (survivor.reachesFeatureLevel(LevelEntries.RECOVERY_LEVEL, log)) {
      payloads.add(LevelEntries.recoveryPayload(randomId(), bumpsRevision));
    }
    payloads.addAll(survivor.removalPayloads());
    List<Entry> entries = survivor.entriesOf(payloads);
    new RevertMarker(disk).clear();
    LogIdentity identity = found.identity();
    HardState after =
        new HardState(survivor.term(), identity.memberId(), entries.getLast().index());
    if (mode == Recovery.FORCE_NEW_CLUSTER) {
      // This append overwrites the WAL's tail of entries that are not known to be committed.
      log.append(entries);
      log.setHardState(after);
      log.sync();
    } else {
      identity = new LogIdentity(identity.memberId(), randomId());
      replacement.replace(log, found, identity, entries, after);
    }
    LOG.atWarn()
        .addKeyValue("removed", survivor.otherMemberIds().stream().map(Long::toHexString).toList())
        .addKeyValue("kept-index", survivor.lastIndex())
        .addKeyValue("dropped-entries", found.lastIndex() - survivor.lastIndex())
        .addKeyValue("cluster", Long.toHexString(identity.clusterId()))
        .addKeyValue("old-cluster", Long.toHexString(found.identity().clusterId()))
        .log("starting quorum recovery with this member as the only member");
    if (mayLoseWrites && !bumpsRevision) {
      LOG.atWarn()
          .addKeyValue("remedy", "restart all clients that watch or cache keys")
          .log("the revisions of lost writes will be reused, so watchers can miss events");
    }
    return identity;
  }

  /// The state from which this member recovers.
  ///
  /// @param applied the position of the state store
  /// @param conf the membership after the last entry that is kept
  /// @param lastIndex the index of that entry
  /// @param term a new term for the recovery entries, so that they cannot be mistaken for an
  ///     earlier leader's entries
  /// @param alone whether it needs no recovery: it is the only member at the commit index, and no
  ///     membership change follows in its log
  private record Survivor(
      long id, AppliedMetadata applied, ConfState conf, long lastIndex, long term, boolean alone) {
    /// Whether the cluster has at least this feature level after the last entry that is kept. The
    /// entry that raises the level may not be applied yet.
    boolean reachesFeatureLevel(FeatureLevel level, WriteAheadLog log) throws IOException {
      boolean reached = !applied.features().level().isBelow(level);
      for (long from = applied.index() + 1; !reached && from <= lastIndex; ) {
        List<Entry> batch = log.read(from, READ_BYTES);
        reached =
            batch.stream()
                .anyMatch(entry ->
                    entry.index() <= lastIndex && LevelEntries.raisesLevelTo(level, entry));
        from = batch.getLast().index() + 1;
      }
      return reached;
    }

    /// Whether no write can be lost: the member is the only voter, and keeps its whole log.
    boolean keepsAllWrites(RecoveredLog found) {
      return conf.voters().stream().allMatch(voter -> voter == id)
          && lastIndex >= found.lastIndex();
    }

    List<Long> otherMemberIds() {
      return Stream.concat(conf.voters().stream(), conf.learners().stream())
          .filter(member -> member != id)
          .toList();
    }

    /// The changes that leave only this member. A learner promotes itself first, because a cluster
    /// always needs a voter. If no change is needed, returns one empty entry, which commits the
    /// entries that are kept and overwrites those that are dropped.
    List<Payload> removalPayloads() {
      List<ConfChange> changes = new ArrayList<>();
      if (conf.isLearner(id)) {
        ConfigChangeContext promotion =
            new ConfigChangeContext(id, List.of(), false, "", true, 0, 0);
        changes.add(new ConfChange(ConfChange.Kind.ADD_VOTER, id, promotion.encode()));
      }
      otherMemberIds()
          .forEach(
              other -> changes.add(new ConfChange(ConfChange.Kind.REMOVE, other, Bytes.EMPTY)));
      return changes.isEmpty()
          ? List.of(new Payload.Empty())
          : changes.stream().<Payload>map(Payload.Membership::new).toList();
    }

    List<Entry> entriesOf(List<Payload> payloads) {
      List<Entry> entries = new ArrayList<>();
      for (Payload payload : payloads) {
        entries.add(new Entry(term, lastIndex + entries.size() + 1, payload));
      }
      return entries;
    }
  }

  private Survivor readSurvivorState(Recovery mode, RecoveredLog found) throws IOException {
    AppliedMetadata applied = readAppliedMetadata(found);
    long committed = Math.max(found.hardState().commit(), applied.index());
    long kept = mode == Recovery.FORCE_NEW_CLUSTER ? committed : found.lastIndex();
    ConfState conf = applied.conf();
    long term = Math.max(found.hardState().term(), applied.term());
    for (Entry entry : found.membershipChanges()) {
      if (entry.index() > applied.index()
          && entry.index() <= kept
          && entry.payload() instanceof Payload.Membership(ConfChange change)) {
        conf = conf.withChange(change, entry.index());
      }
    }
    long self = found.identity().memberId();
    if (!conf.contains(self)) {
      throw recoveryRefusedFault(
          "this member is not in its own member list: it was removed, or it never"
              + " received the entry that added it",
          "Recover from another member. If there is none and the removal was not"
              + " committed, use --force-new-cluster, which discards the removal.");
    }
    boolean alone =
        conf.voters().size() + conf.learners().size() == 1
            && found.membershipChanges().stream().allMatch(entry -> entry.index() <= committed);
    return new Survivor(self, applied, conf, kept, term + 1, alone);
  }

  private AppliedMetadata readAppliedMetadata(RecoveredLog found) throws IOException {
    String directory = new StateDirectory(disk).recoverCurrent(found.snapshot().index());
    try (StateStore store = stores.open(directory)) {
      AppliedMetadata applied = ReplicatedState.readAppliedMetadata(store, configured);
      StartupChecks.requireNoGapBeforeWal(applied, found.snapshot());
      return applied;
    }
  }

  /// Returns a random cluster or incarnation ID. It is odd so that it is never 0, which means none.
  private long randomId() {
    return randomness.nextLong() | 1;
  }

  private void writeMarker(String flag, Survivor survivor, LogIdentity identity)
      throws IOException {
    if (!marker.exists()) {
      marker.replace(
          "%s at entry %d, cluster %016x%n"
              .formatted(flag, survivor.lastIndex(), identity.clusterId()));
    }
  }

  private static String flagName(Recovery mode) {
    return mode == Recovery.FORCE_NEW_CLUSTER ? "--force-new-cluster" : "--recover-quorum";
  }

  private static StoreFault recoveryRefusedFault(String because, String remedy) {
    return new StoreFault(
        FaultCode.RECOVERY_REFUSED,
        "Quorum recovery cannot run on this member",
        because,
        "Nothing was changed. " + remedy);
  }
}
