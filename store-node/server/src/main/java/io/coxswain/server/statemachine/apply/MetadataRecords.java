package io.coxswain.server.statemachine.apply;

import com.google.protobuf.InvalidProtocolBufferException;
import io.coxswain.api.standby.EarlierIncarnation;
import io.coxswain.raft.ConfState;
import io.coxswain.raft.Timing;
import io.coxswain.raft.TimingHistory;
import io.coxswain.server.base.version.ClusterLevel;
import io.coxswain.server.base.version.FeatureLevel;
import io.coxswain.server.base.world.StateStore;
import io.coxswain.server.base.world.StateStore.Family;
import io.coxswain.server.statemachine.membership.MemberList;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Encoding of [AppliedMetadata] in the `META` family. Numbers are 8 bytes, big-endian.
///
/// | key | value |
/// |---|---|
/// | `applied` | index, term: in every batch |
/// | `conf` | index of the change, then a `raftpb.ConfState` |
/// | `level` | feature level, incarnation ID, then ID and revision of each earlier incarnation; absent at the lowest level |
/// | `members` | a `MemberRegister` |
/// | `timing` | epoch, heartbeat, election, jitter of the current and of the previous timing |
/// | `version` | cluster version, text |
public final class MetadataRecords {
  private static final byte[] APPLIED = key("applied");
  private static final byte[] CONF = key("conf");
  private static final byte[] LEVEL = key("level");
  private static final byte[] MEMBERS = key("members");
  private static final byte[] TIMING = key("timing");
  private static final byte[] VERSION = key("version");

  private static final int LONGS_PER_TIMING = 4;

  private MetadataRecords() {}

  /// Reads the metadata from a view.
  ///
  /// @param configured the timing to use if none has been replicated
  public static AppliedMetadata load(StateStore.View view, Timing configured) throws IOException {
    byte[] level = view.get(Family.META, LEVEL);
    // Decode the level first, because a newer level may encode the other records differently.
    ClusterLevel features = level == null ? ClusterLevel.INITIAL : decodeLevel(level);
    byte[] applied = view.get(Family.META, APPLIED);
    byte[] conf = view.get(Family.META, CONF);
    byte[] members = view.get(Family.META, MEMBERS);
    byte[] timing = view.get(Family.META, TIMING);
    return new AppliedMetadata(
        applied == null ? 0 : ByteBuffer.wrap(applied).getLong(),
        applied == null ? 0 : ByteBuffer.wrap(applied).getLong(Long.BYTES),
        conf == null ? new ConfState(0, List.of(), List.of()) : decodeConf(conf),
        timing == null ? TimingHistory.of(configured) : decodeTimingHistory(timing),
        members == null ? MemberList.EMPTY : MemberList.decode(members),
        features);
  }

  static String loadVersion(StateStore.View view) throws IOException {
    byte @Nullable [] version = view.get(Family.META, VERSION);
    return version == null ? "" : new String(version, StandardCharsets.UTF_8);
  }

  /// Writes the applied index, and each record that differs from `before`.
  public static void put(StateStore.Batch batch, AppliedMetadata before, AppliedMetadata now) {
    batch.put(Family.META, APPLIED, encodeLongs(now.index(), now.term()));
    if (!now.conf().equals(before.conf())) {
      batch.put(Family.META, CONF, encode(now.conf()));
    }
    if (!now.timing().equals(before.timing())) {
      batch.put(Family.META, TIMING, encode(now.timing()));
    }
    if (!now.members().equals(before.members())) {
      batch.put(Family.META, MEMBERS, now.members().encode());
    }
    ClusterLevel features = now.features();
    if (!features.equals(before.features())) {
      batch.put(Family.META, LEVEL, encode(features));
    }
  }

  static void putVersion(StateStore.Batch batch, String version) {
    batch.put(Family.META, VERSION, version.getBytes(StandardCharsets.UTF_8));
  }

  private static ClusterLevel decodeLevel(byte[] bytes) {
    ByteBuffer fields = ByteBuffer.wrap(bytes);
    FeatureLevel level = FeatureLevel.requireSupported((int) fields.getLong(), "The state store");
    long incarnation = fields.getLong();
    List<EarlierIncarnation> earlier = new ArrayList<>();
    while (fields.hasRemaining()) {
      earlier.add(
          EarlierIncarnation.newBuilder()
              .setIncarnation(fields.getLong())
              .setRevision(fields.getLong())
              .build());
    }
    return new ClusterLevel(level, incarnation, earlier);
  }

  private static byte[] encode(ClusterLevel features) {
    ByteBuffer fields = ByteBuffer.allocate(2 * Long.BYTES * (1 + features.earlier().size()));
    fields.putLong(features.level().number()).putLong(features.incarnation());
    for (EarlierIncarnation ended : features.earlier()) {
      fields.putLong(ended.getIncarnation()).putLong(ended.getRevision());
    }
    return fields.array();
  }

  private static byte[] encode(ConfState conf) {
    byte[] state =
        io.coxswain.api.raftpb.ConfState.newBuilder()
            .addAllVoters(conf.voters())
            .addAllLearners(conf.learners())
            .setAutoLeave(false)
            .build()
            .toByteArray();
    return ByteBuffer.allocate(Long.BYTES + state.length).putLong(conf.index()).put(state).array();
  }

  private static ConfState decodeConf(byte[] bytes) throws InvalidProtocolBufferException {
    ByteBuffer fields = ByteBuffer.wrap(bytes);
    long index = fields.getLong();
    var state = io.coxswain.api.raftpb.ConfState.parseFrom(fields);
    return new ConfState(index, state.getVotersList(), state.getLearnersList());
  }

  private static byte[] encode(TimingHistory history) {
    ByteBuffer fields = ByteBuffer.allocate(2 * LONGS_PER_TIMING * Long.BYTES);
    for (Timing timing : List.of(history.current(), history.previous())) {
      fields.putLong(timing.epoch()).putLong(timing.heartbeatNanos());
      fields.putLong(timing.electionNanos()).putLong(timing.jitterNanos());
    }
    return fields.array();
  }

  private static TimingHistory decodeTimingHistory(byte[] bytes) {
    ByteBuffer fields = ByteBuffer.wrap(bytes);
    Timing current = readTiming(fields);
    return new TimingHistory(current, readTiming(fields));
  }

  private static Timing readTiming(ByteBuffer fields) {
    return new Timing(fields.getLong(), fields.getLong(), fields.getLong(), fields.getLong());
  }

  private static byte[] encodeLongs(long first, long second) {
    return ByteBuffer.allocate(2 * Long.BYTES).putLong(first).putLong(second).array();
  }

  private static byte[] key(String name) {
    return name.getBytes(StandardCharsets.US_ASCII);
  }
}
