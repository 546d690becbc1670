package io.coxswain.server.base.wire;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnsafeByteOperations;
import io.coxswain.api.etcd.InternalRaftRequest;
import io.coxswain.api.raftpb.ConfChangeType;
import io.coxswain.api.raftpb.EntryType;
import io.coxswain.api.raftpb.TimingChange;
import io.coxswain.raft.Bytes;
import io.coxswain.raft.ConfChange;
import io.coxswain.raft.Payload;
import io.coxswain.raft.Timing;
import java.io.IOException;
import java.io.UncheckedIOException;

/// Encodes the payload of an entry as `raftpb.Entry` holds it: a type and bytes.
///
/// | payload | type | bytes |
/// |---|---|---|
/// | `Empty` | normal | none |
/// | `Command` | normal | the command itself, an `InternalRaftRequest` |
/// | `Membership` | conf change | a `ConfChange` (etcd's simple form) |
/// | `Retiming` | normal | an `InternalRaftRequest`: the context, followed by the field `coxswain_timing` |
///
/// So the context of a `Retiming` is itself an encoded `InternalRaftRequest` (its header), or empty.
public final class PayloadCodec {
  private static final int TIMING_FIELD = InternalRaftRequest.COXSWAIN_TIMING_FIELD_NUMBER;

  private PayloadCodec() {}

  /// The entry type that goes with [#encodeData(Payload)].
  public static EntryType entryType(Payload payload) {
    return switch (payload) {
      case Payload.Empty _, Payload.Command _, Payload.Retiming _ -> EntryType.EntryNormal;
      case Payload.Membership _ -> EntryType.EntryConfChange;
    };
  }

  /// Encodes a payload. A command's bytes are shared, not copied, and an empty payload has no
  /// bytes.
  public static byte[] encodeData(Payload payload) {
    return switch (payload) {
      case Payload.Empty _ -> Bytes.EMPTY.unwrap();
      case Payload.Command(Bytes bytes) -> bytes.unwrap();
      case Payload.Membership(ConfChange change) -> encode(change);
      case Payload.Retiming(Timing timing, Bytes context) -> encode(timing, context.unwrap());
    };
  }

  /// Whether an encoded command is a login request. Such a request contains an auth token.
  public static boolean isLogin(byte[] data) {
    return hasField(data, InternalRaftRequest.AUTHENTICATE_FIELD_NUMBER);
  }

  /// Whether the bytes of a command have a top-level field of this number.
  public static boolean hasField(byte[] data, int number) {
    TopLevelFields fields = new TopLevelFields(data);
    while (fields.next()) {
      if (fields.number() == number) {
        return true;
      }
    }
    return false;
  }

  /// Decodes a payload. The result shares `data`, so the caller must not modify it afterwards.
  ///
  /// @throws UnreadableEntry if the entry is malformed or this version does not support it
  public static Payload decode(EntryType type, byte[] data) throws UnreadableEntry {
    try {
      return switch (type) {
        case EntryNormal -> decodeNormal(data);
        case EntryConfChange -> decodeConfChange(data);
        case EntryConfChangeV2 ->
            throw new UnreadableEntry("joint membership changes (ConfChangeV2) are not supported");
      };
    } catch (IllegalArgumentException | InvalidProtocolBufferException malformed) {
      throw new UnreadableEntry(type + " entry cannot be decoded: " + malformed, malformed);
    }
  }

  private static byte[] encode(ConfChange change) {
    ConfChangeType type =
        switch (change.kind()) {
          case ADD_VOTER -> ConfChangeType.ConfChangeAddNode;
          case ADD_LEARNER -> ConfChangeType.ConfChangeAddLearnerNode;
          case REMOVE -> ConfChangeType.ConfChangeRemoveNode;
          case UPDATE -> ConfChangeType.ConfChangeUpdateNode;
        };
    // Leave the ID field of etcd's ConfChange unset, because its context field already identifies
    // the request.
    return io.coxswain.api.raftpb.ConfChange.newBuilder()
        .setType(type)
        .setNodeId(change.memberId())
        .setContext(UnsafeByteOperations.unsafeWrap(change.context().unwrap()))
        .build()
        .toByteArray();
  }

  private static Payload decodeConfChange(byte[] data) throws InvalidProtocolBufferException {
    var change = io.coxswain.api.raftpb.ConfChange.parseFrom(data);
    ConfChange.Kind kind =
        switch (change.getType()) {
          case ConfChangeAddNode -> ConfChange.Kind.ADD_VOTER;
          case ConfChangeAddLearnerNode -> ConfChange.Kind.ADD_LEARNER;
          case ConfChangeRemoveNode -> ConfChange.Kind.REMOVE;
          case ConfChangeUpdateNode -> ConfChange.Kind.UPDATE;
        };
    Bytes context = Bytes.wrap(change.getContext().toByteArray());
    return new Payload.Membership(new ConfChange(kind, change.getNodeId(), context));
  }

  private static byte[] encode(Timing timing, byte[] context) {
    TimingChange change =
        TimingChange.newBuilder()
            .setExpectedEpoch(timing.epoch() - 1)
            .setHeartbeatNanos(timing.heartbeatNanos())
            .setElectionNanos(timing.electionNanos())
            .setJitterNanos(timing.jitterNanos())
            .build();
    int fieldBytes = CodedOutputStream.computeMessageSize(TIMING_FIELD, change);
    byte[] data = new byte[context.length + fieldBytes];
    System.arraycopy(context, 0, data, 0, context.length);
    try {
      CodedOutputStream out = CodedOutputStream.newInstance(data, context.length, fieldBytes);
      out.writeMessage(TIMING_FIELD, change);
      out.checkNoSpaceLeft();
    } catch (IOException impossible) {
      throw new UncheckedIOException("an array of the computed size was too small", impossible);
    }
    return data;
  }

  private static Payload decodeNormal(byte[] data) throws InvalidProtocolBufferException {
    if (data.length == 0) {
      return new Payload.Empty();
    }
    TopLevelFields fields = new TopLevelFields(data);
    while (fields.next()) {
      if (fields.number() == TIMING_FIELD) {
        return decodeTiming(data, fields);
      }
    }
    return new Payload.Command(Bytes.wrap(data));
  }

  private static Payload decodeTiming(byte[] data, TopLevelFields timingField)
      throws InvalidProtocolBufferException {
    TimingChange change = InternalRaftRequest.parseFrom(data).getCoxswainTiming();
    byte[] context = new byte[data.length - (timingField.end() - timingField.start())];
    System.arraycopy(data, 0, context, 0, timingField.start());
    System.arraycopy(
        data, timingField.end(), context, timingField.start(), data.length - timingField.end());
    Timing timing =
        new Timing(
            change.getExpectedEpoch() + 1,
            change.getHeartbeatNanos(),
            change.getElectionNanos(),
            change.getJitterNanos());
    return new Payload.Retiming(timing, Bytes.wrap(context));
  }
}
