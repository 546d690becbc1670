package io.coxswain.tools.standby;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.coxswain.api.etcd.InternalRaftRequest;
import io.coxswain.tools.standby.PairTable.Match;
import java.util.Optional;

/// A demotion or a fence in the primary's log.
///
/// The primary ignores one that arrives late, by rules that depend on its state and its feature
/// level. A standby knows neither, and stops at every one that it replays. The replicator therefore
/// reads the verdict from the primary's status (decision 095).
///
/// @param incarnation the primary's incarnation ID
/// @param index the entry's index in the primary's log
record RoleEntry(long incarnation, long index, InternalRaftRequest request) {
  /// Returns empty for any other entry.
  static Optional<RoleEntry> parse(long incarnation, long index, ByteString entry) {
    try {
      InternalRaftRequest request = InternalRaftRequest.parseFrom(entry);
      return request.getCoxswainStandby().hasDemote() || request.getCoxswainStandby().hasFence()
          ? Optional.of(new RoleEntry(incarnation, index, request))
          : Optional.empty();
    } catch (InvalidProtocolBufferException _) {
      // The entry is a deeply nested transaction, or it is damaged and the standby rejects it.
      return Optional.empty();
    }
  }

  /// Returns the entry that the local standby must replay, or empty if the verdict is unknown.
  ///
  /// Only a promotion makes a cluster the primary again, and the table allows no replay after one.
  /// A cluster that the standby can still follow has therefore ignored every such entry, except the
  /// demotion whose index it has stored.
  ///
  /// @param later the state of the pair, read after the entry
  Optional<ByteString> resolve(Match later) {
    if (later.row().action() != PairTable.Action.REPLAY
        || !later.localIsSecond()
        || later.remote().getIncarnation() != incarnation) {
      return Optional.empty();
    }
    if (index != later.remote().getState().getDemotedIndex()) {
      return Optional.of(ByteString.EMPTY);
    }
    InternalRaftRequest.Builder obeyed = request.toBuilder();
    obeyed.getCoxswainStandbyBuilder().clearExpected();
    return Optional.of(obeyed.build().toByteString());
  }
}
