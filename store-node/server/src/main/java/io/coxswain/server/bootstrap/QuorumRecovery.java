package io.coxswain.server.bootstrap;

import io.coxswain.raft.Bytes;
import io.coxswain.raft.ConfChange;
import io.coxswain.raft.ConfState;
import io.coxswain.raft.Entry;
import io.coxswain.raft.HardState;
import io.coxswain.raft.Payload;
import io.coxswain.raft.Timing;
import io.coxswain.server.apply.AppliedMetadata;
import io.coxswain.server.apply.LevelEntries;
import io.coxswain.server.apply.ReplicatedState;
import io.coxswain.server.config.NodeConfig.Bootstrap;
import io.coxswain.server.config.NodeConfig.Bootstrap.Recovery;
import io.coxswain.server.config.QuorumSurvivors;
import io.coxswain.server.disk.AtomicFile;
import io.coxswain.server.disk.DataLayout;
import io.coxswain.server.fault.FaultCode;
import io.coxswain.server.fault.StoreFault;
import io.coxswain.server.membership.ConfigChangeContext;
import io.coxswain.server.state.StateDirectory;
import io.coxswain.server.version.FeatureLevel;
import io.coxswain.server.wal.LogIdentity;
import io.coxswain.server.wal.RecoveredLog;
import io.coxswain.server.wal.WriteAheadLog;
import io.coxswain.server.world.Disk;
import io.coxswain.server.world.Randomness;
import io.coxswain.server.world.StateStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Makes a cluster of one out of a member whose cluster has lost its quorum for good, before that member
/// starts: commits the removal of all others, in a term of its own, behind what it holds
/// (`docs/runbooks/quorum-lost.md`, decision 010).
///
/// - `--force-new-cluster` is etcd's (`server/etcdserver/bootstrap.go`): the cluster ID stays, and entries that
///   are not known to be committed here are cut. Known is what the log says or the state has applied.
/// - `--recover-quorum` keeps every entry, for any of them may have been acknowledged by those that are lost,
///   and mints a new cluster ID: whoever still follows the old one can never be mixed with this one.
/// - `--quorum-survivors` is the same for all members at once: each knows by its name and by the cluster ID of its
///   data whether it goes on alone, stays away, or is not meant, so it may stay set for ever.
///
/// From feature level 3, each of them also starts a new incarnation (decision 088).
public final class QuorumRecovery {
  private static final Logger LOG = LoggerFactory.getLogger(QuorumRecovery.class);

  /// Says that it was done, so that a flag that was left set does not do it again to a cluster that has grown
  /// since.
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

  /// All there is to do before anything else looks at the data directory.
  ///
  /// @param name this member
  public void before(Bootstrap bootstrap, String name) throws IOException {
    carryOut(bootstrap.recovery());
    obey(bootstrap.survivors(), name);
  }

  /// Finishes what an earlier start was cut off in; then does what is asked for.
  ///
  /// @throws StoreFault `RECOVERY_REFUSED` if it would be a mistake; then nothing was changed
  public void carryOut(Recovery asked) throws IOException {
    replacement.finish();
    if (asked == Recovery.NONE) {
      return;
    }
    if (!hasData()) {
      throw refused(
          "the data directory is empty",
          "Set this flag on a member that still has its data. Start this member without"
              + " the flag, after etcdctl member add or, if no member has data, as a new"
              + " cluster.");
    }
    WriteAheadLog.Opened opened = WriteAheadLog.open(disk, DataLayout.WAL);
    try (WriteAheadLog log = opened.log()) {
      Survivor survivor = survivor(asked, opened.recovered());
      if (survivor.alone()) {
        LOG.atWarn()
            .addKeyValue("remedy", "remove " + flag(asked))
            .log("skipping quorum recovery: this member is already the only member");
        note(flag(asked), survivor, opened.recovered().identity());
        return;
      }
      if (marker.exists()) {
        throw refused(
            "a quorum recovery already ran on this member (%s), and the cluster has other members again"
                .formatted(marker.text().strip()),
            "Remove the flag. If the quorum was really lost a second time, delete %s and restart the member."
                .formatted(marker));
      }
      LogIdentity identity = goOnAlone(asked, survivor, log, opened.recovered());
      LOG.atWarn()
          .addKeyValue("remedy", "remove %s now".formatted(flag(asked)))
          .log("quorum recovery completed");
      note(flag(asked), survivor, identity);
    }
  }

  /// Does what all members are told, where this one's data are of a cluster that was lost: the survivor goes on
  /// alone, and has data of another cluster from then on. Nobody else starts, or the lost cluster could go on
  /// beside it.
  ///
  /// @param name this member
  /// @throws StoreFault `CLUSTER_GIVEN_UP` if another one is the survivor
  void obey(QuorumSurvivors survivors, String name) throws IOException {
    if (survivors.nameByCluster().isEmpty() || !hasData()) {
      return;
    }
    long cluster = WriteAheadLog.identity(disk, DataLayout.WAL).clusterId();
    Optional<String> chosen = survivors.of(cluster);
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
      Survivor survivor = survivor(Recovery.RECOVER_QUORUM, opened.recovered());
      if (!survivor.alone()) {
        note(
            "--quorum-survivors",
            survivor,
            goOnAlone(Recovery.RECOVER_QUORUM, survivor, log, opened.recovered()));
      }
    }
  }

  private boolean hasData() throws IOException {
    return new WalBootstrap(disk).exists();
  }

  /// Whose log it is from now on.
  private LogIdentity goOnAlone(
      Recovery asked, Survivor survivor, WriteAheadLog log, RecoveredLog found) throws IOException {
    if (asked != Recovery.FORCE_NEW_CLUSTER) {
      Layouts.requireWalReplaceable(disk);
    }
    List<Payload> payloads = new ArrayList<>();
    // First, so that no log has the removals without it.
    if (survivor.reaches(LevelEntries.RECOVERY_LEVEL, log)) {
      payloads.add(LevelEntries.recovery(randomId()));
    }
    payloads.addAll(survivor.removals());
    List<Entry> entries = survivor.entriesOf(payloads);
    new RevertMarker(disk).clear();
    LogIdentity identity = found.identity();
    HardState after =
        new HardState(survivor.term(), identity.memberId(), entries.getLast().index());
    if (asked == Recovery.FORCE_NEW_CLUSTER) {
      log.append(entries); // the first replaces what is not known to be committed
      log.hardState(after);
      log.sync();
    } else {
      identity = new LogIdentity(identity.memberId(), randomId());
      replacement.replace(log, found, identity, entries, after);
    }
    LOG.atWarn()
        .addKeyValue("removed", survivor.others().stream().map(Long::toHexString).toList())
        .addKeyValue("kept-index", survivor.lastIndex())
        .addKeyValue("dropped-entries", found.lastIndex() - survivor.lastIndex())
        .addKeyValue("cluster", Long.toHexString(identity.clusterId()))
        .addKeyValue("old-cluster", Long.toHexString(found.identity().clusterId()))
        .log("starting quorum recovery with this member as the only member");
    return identity;
  }

  /// What this member goes on with.
  ///
  /// @param applied the position of the state store
  /// @param conf membership after the last entry that is kept
  /// @param lastIndex that entry
  /// @param term of its own: nobody has led in it, so nothing else can stand at the same place of a log
  /// @param alone whether it needs no recovery: it is the only member at the commit index, and no
  ///     membership change follows in its log
  private record Survivor(
      long id, AppliedMetadata applied, ConfState conf, long lastIndex, long term, boolean alone) {
    /// Whether a level is in force after the last entry that is kept. The raise may be only in the WAL.
    boolean reaches(FeatureLevel level, WriteAheadLog log) throws IOException {
      boolean reached = !applied.features().level().isBelow(level);
      for (long from = applied.index() + 1; !reached && from <= lastIndex; ) {
        List<Entry> batch = log.read(from, READ_BYTES);
        reached =
            batch.stream()
                .anyMatch(
                    entry -> entry.index() <= lastIndex && LevelEntries.raisesTo(level, entry));
        from = batch.getLast().index() + 1;
      }
      return reached;
    }

    List<Long> others() {
      return Stream.concat(conf.voters().stream(), conf.learners().stream())
          .filter(member -> member != id)
          .toList();
    }

    /// Itself first: a membership never is without a voter. If nobody is left to remove, an empty
    /// entry commits the entries that are kept and replaces the others.
    List<Payload> removals() {
      List<ConfChange> changes = new ArrayList<>();
      if (conf.isLearner(id)) {
        ConfigChangeContext promotion =
            new ConfigChangeContext(id, List.of(), false, "", true, 0, 0);
        changes.add(new ConfChange(ConfChange.Kind.ADD_VOTER, id, promotion.encode()));
      }
      others()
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

  private Survivor survivor(Recovery asked, RecoveredLog found) throws IOException {
    AppliedMetadata standing = standing(found);
    long committed = Math.max(found.hardState().commit(), standing.index());
    long kept = asked == Recovery.FORCE_NEW_CLUSTER ? committed : found.lastIndex();
    ConfState conf = standing.conf();
    long term = Math.max(found.hardState().term(), standing.term());
    for (Entry entry : found.membershipChanges()) {
      if (entry.index() > standing.index()
          && entry.index() <= kept
          && entry.payload() instanceof Payload.Membership(ConfChange change)) {
        conf = conf.after(change, entry.index());
      }
    }
    long self = found.identity().memberId();
    if (!conf.contains(self)) {
      throw refused(
          "this member is not in its own member list: it was removed, or it never"
              + " received the entry that added it",
          "Recover from another member. If there is none and the removal was not"
              + " committed, use --force-new-cluster, which discards the removal.");
    }
    boolean alone =
        conf.voters().size() + conf.learners().size() == 1
            && found.membershipChanges().stream().allMatch(entry -> entry.index() <= committed);
    return new Survivor(self, standing, conf, kept, term + 1, alone);
  }

  private AppliedMetadata standing(RecoveredLog found) throws IOException {
    String directory = new StateDirectory(disk).current(found.snapshot().index());
    try (StateStore store = stores.open(directory)) {
      AppliedMetadata standing = ReplicatedState.standingOf(store, configured);
      StartupChecks.lostState(standing, found.snapshot());
      return standing;
    }
  }

  /// Odd, so that it is never 0, which stands for no cluster or incarnation.
  private long randomId() {
    return randomness.nextLong() | 1;
  }

  private void note(String flag, Survivor survivor, LogIdentity identity) throws IOException {
    if (!marker.exists()) {
      marker.replace(
          "%s at entry %d, cluster %016x%n"
              .formatted(flag, survivor.lastIndex(), identity.clusterId()));
    }
  }

  private static String flag(Recovery asked) {
    return asked == Recovery.FORCE_NEW_CLUSTER ? "--force-new-cluster" : "--recover-quorum";
  }

  private static StoreFault refused(String because, String remedy) {
    return new StoreFault(
        FaultCode.RECOVERY_REFUSED,
        "Quorum recovery cannot run on this member",
        because,
        "Nothing was changed. " + remedy);
  }
}
