package io.coxswain.server.statemachine.apply;

import com.google.protobuf.ByteString;
import io.coxswain.api.etcd.InternalRaftRequest;
import io.coxswain.api.raftpb.TimingChange;
import io.coxswain.raft.Bytes;

/// An entry of the primary's log, as a standby replays it.
sealed interface PrimaryEntry {
  /// An entry that only advances the standby's position in the primary's log.
  record Empty() implements PrimaryEntry {}

  record Retiming(TimingChange change) implements PrimaryEntry {}

  record Change(Request request) implements PrimaryEntry {}

  /// @param index the log index, for the error message
  /// @throws io.coxswain.server.base.fault.StoreFault if this version cannot apply the entry
  static PrimaryEntry decode(ByteString entry, long index) {
    return entry.isEmpty() ? new Empty() : of(parse(entry, index), index);
  }

  static InternalRaftRequest parse(ByteString entry, long index) {
    return Request.parse(Bytes.wrap(entry.toByteArray()), index);
  }

  static PrimaryEntry of(InternalRaftRequest message, long index) {
    return message.hasCoxswainTiming()
        ? new Retiming(message.getCoxswainTiming())
        : new Change(Request.of(message, index));
  }
}
