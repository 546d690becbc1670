package io.coxswain.server.storage.wal;

import io.coxswain.api.raftpb.ConfState;
import io.coxswain.api.walpb.Snapshot;
import java.util.List;

/// A WAL snapshot record. It marks the index up to which the state store is durable without the
/// WAL.
///
/// @param index the last entry that the state includes; 0 for the initial, empty state
/// @param term the term of that entry
/// @param voters the voting members at that index
/// @param learners the learners at that index
public record LogSnapshot(long index, long term, List<Long> voters, List<Long> learners) {
  /// The empty snapshot that every WAL starts with.
  public static final LogSnapshot INITIAL = new LogSnapshot(0, 0, List.of(), List.of());

  public LogSnapshot {
    if (index < 0 || term < 0) {
      throw new IllegalArgumentException(
          "index and term must be >= 0, were %d and %d".formatted(index, term));
    }
    voters = List.copyOf(voters);
    learners = List.copyOf(learners);
  }

  /// Returns the data of a snapshot record.
  byte[] encode() {
    Snapshot.Builder record = Snapshot.newBuilder().setIndex(index).setTerm(term);
    if (!equals(INITIAL)) {
      record.setConfState(
          ConfState.newBuilder().addAllVoters(voters).addAllLearners(learners).setAutoLeave(false));
    }
    return record.build().toByteArray();
  }
}
