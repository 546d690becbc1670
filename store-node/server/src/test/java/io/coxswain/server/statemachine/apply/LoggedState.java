package io.coxswain.server.statemachine.apply;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.google.protobuf.ByteString;
import io.coxswain.api.backup.ReadLogResponse;
import io.coxswain.api.etcd.AlarmMember;
import io.coxswain.api.etcd.HashKVResponse;
import io.coxswain.api.etcd.InternalRaftRequest;
import io.coxswain.api.raftpb.FeatureLevelChange;
import io.coxswain.api.raftpb.StoredTenant;
import io.coxswain.api.standby.StandbyChange;
import io.coxswain.api.standby.StandbyStatus;
import io.coxswain.raft.Bytes;
import io.coxswain.raft.Entry;
import io.coxswain.raft.Payload;
import io.coxswain.raft.Timing;
import io.coxswain.server.base.version.FeatureLevel;
import io.coxswain.server.base.wire.PayloadCodec;
import io.coxswain.server.base.world.StateStore;
import io.coxswain.server.base.world.StateStore.Family;
import io.coxswain.server.statemachine.contract.ClusterRole;
import io.coxswain.server.storage.mvcc.TenantRecords;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// A state machine with its Raft log: one cluster of a primary and standby pair, without consensus.
public final class LoggedState implements AutoCloseable {
  private final StateWorld world;
  private final List<Entry> log = new ArrayList<>();
  private long clusterId = 0xc0;

  public LoggedState(Path directory, long incarnation) throws IOException {
    this(directory, incarnation, FeatureLevel.HIGHEST);
  }

  public LoggedState(Path directory, long incarnation, FeatureLevel level) throws IOException {
    this.world = new StateWorld(directory);
    raise(level, incarnation);
  }

  /// @param incarnation has no effect if the cluster has one
  public void raise(FeatureLevel level, long incarnation) {
    var _ =
        propose(
            InternalRaftRequest.newBuilder()
                .setCoxswainFeatureLevel(
                    FeatureLevelChange.newBuilder()
                        .setLevel(level.number())
                        .setIncarnation(incarnation)));
  }

  public FeatureLevel level() {
    return world.state().appliedMetadata().features().level();
  }

  public List<AlarmMember> alarms() {
    return world.state().alarms();
  }

  /// Copies the data into this empty state, as the restore of a snapshot does.
  public void restore(LoggedState source) throws IOException {
    Set<String> own = Set.of("applied", "conf", "level", "members", "timing", "version", "standby");
    try (StateStore.View view = source.world.store().view();
        StateStore.Batch batch = world.store().newBatch()) {
      for (Family family : EnumSet.complementOf(EnumSet.of(Family.ALARM))) {
        try (StateStore.Cursor cursor = view.scan(family, new byte[0], Optional.empty())) {
          while (cursor.next()) {
            if (family != Family.META || !own.contains(new String(cursor.key(), US_ASCII))) {
              batch.put(family, cursor.key(), cursor.value());
            }
          }
        }
      }
      world.store().write(batch);
    }
    world.restart();
  }

  /// Both states must have the same data.
  public void follow(LoggedState primary) throws IOException {
    try (StateStore.View view = primary.world.store().view()) {
      world.follow(ReplayStarts.load(view, primary.world.state().appliedMetadata()));
    }
  }

  /// Returns whether the request was carried out. Without a header, it is a member's own.
  public boolean propose(InternalRaftRequest.Builder request) {
    return append(command(request)) instanceof Outcome.RequestApplied;
  }

  public boolean put(String key, String value) {
    return propose(InternalRaftRequest.newBuilder().setPut(StateWorld.putOf(key, value)));
  }

  /// @param stale whether the change expects an epoch that has passed
  public void retime(long electionMillis, boolean stale) {
    long epoch = world.state().appliedMetadata().timing().current().epoch() + (stale ? 2 : 1);
    var _ =
        append(
            new Payload.Retiming(
                new Timing(epoch, 50_000_000, electionMillis * 1_000_000, 0),
                RequestEncoder.encodeOrigin(1, 0)));
  }

  /// @throws IOException if an alarm rejects it
  public StandbyStatus change(StandbyChange change) throws IOException {
    Optional<StandbyChange> admitted =
        StandbyChanges.restrictToLevel(level(), StandbyChanges.prepareForProposal(change));
    if (admitted.isEmpty()) {
      return describe();
    }
    Outcome outcome =
        append(command(InternalRaftRequest.newBuilder().setCoxswainStandby(admitted.get())));
    if (outcome instanceof Outcome.RequestApplied answered) {
      return (StandbyStatus) answered.result().response();
    }
    throw new IOException(
        outcome.toString(), ((Outcome.Refused) outcome).error().status().asRuntimeException());
  }

  private static Payload command(InternalRaftRequest.Builder request) {
    if (!request.hasHeader()) {
      request.getHeaderBuilder().setCoxswainOwn(true);
    }
    return new Payload.Command(Bytes.wrap(request.build().toByteArray()));
  }

  private Outcome append(Payload payload) {
    log.add(world.entry(payload));
    return world.state().apply(List.of(log.getLast())).getFirst();
  }

  /// Loses the state that was not flushed, and applies the rest of the log again as one group.
  public void crash() throws IOException {
    world.crash();
    var _ =
        world
            .state()
            .applyAll(log.subList((int) world.state().appliedMetadata().index(), log.size()));
  }

  /// A quorum recovery that loses the entries since the last [#flush].
  public void recoverAs(long incarnation) throws IOException {
    rollBack(true);
    var _ =
        append(
            LevelEntries.recoveryPayload(incarnation, !level().isBelow(LevelEntries.BUMP_LEVEL)));
  }

  /// Loses the entries since the last [#flush], and keeps the incarnation.
  ///
  /// @param newClusterId true for a quorum recovery below level 3, and false for reverted disks
  public void rollBack(boolean newClusterId) throws IOException {
    world.crash();
    log.subList((int) world.state().appliedMetadata().index(), log.size()).clear();
    clusterId += newClusterId ? 1 : 0;
  }

  public void flush() throws IOException {
    world.store().flush();
  }

  public ClusterRole role() {
    return world.state().role();
  }

  public StandbyStatus describe() throws IOException {
    try (StateStore.View view = world.store().view()) {
      return StandbyGate.status(
          StandbyGate.load(view), revision(), world.state().appliedMetadata().features());
    }
  }

  public long revision() {
    return world.kv().currentRevision();
  }

  public long authRevision() {
    return world.state().auth().revision();
  }

  public ReadLogResponse readLog(long fromIndex, int entriesMax) {
    return ReadLogResponse.newBuilder()
        .setIncarnation(world.state().appliedMetadata().features().incarnation())
        .setClusterId(clusterId)
        .setAppliedIndex(log.size())
        .setRevision(revision())
        .addAllEntries(
            log.stream()
                .skip(fromIndex == 0 ? log.size() : fromIndex - 1)
                .limit(entriesMax)
                .map(entry -> ByteString.copyFrom(PayloadCodec.encodeData(entry.payload())))
                .toList())
        .build();
  }

  public Optional<HashKVResponse> hash(long revision) throws IOException {
    if (revision > revision()) {
      throw new IOException("revision %d is in the future".formatted(revision));
    }
    return Optional.of(revision)
        .filter(_ -> revision >= world.kv().compactedRevision())
        .map(world.kv()::hash)
        .map(hash ->
            HashKVResponse.newBuilder()
                .setHash(hash.hash())
                .setCompactRevision(hash.compactRevision())
                .build());
  }

  /// Everything that a standby shares with its primary, as text.
  public List<String> content() throws IOException {
    try (StateStore.View view = world.store().view()) {
      List<String> content = new ArrayList<>(world.contents());
      content.add(world.kv().hash(0).toString());
      for (StoredTenant stored : TenantRecords.load(view)) {
        content.add(stored + " " + world.kv().tenantSpace().usageOf(stored.getTenant()));
      }
      for (Family family : List.of(Family.LEASE, Family.AUTH)) {
        try (StateStore.Cursor cursor = view.scan(family, new byte[0], Optional.empty())) {
          while (cursor.next()) {
            HexFormat hex = HexFormat.of();
            content.add(
                "%s %s=%s"
                    .formatted(family, hex.formatHex(cursor.key()), hex.formatHex(cursor.value())));
          }
        }
      }
      return content;
    }
  }

  /// What the watchers were fed.
  public List<String> watched() {
    return world.watched();
  }

  @Override
  public void close() throws IOException {
    world.close();
  }
}
