package io.coxswain.raft;

import static java.util.Objects.requireNonNull;

import java.util.List;

/// The state that a member recovered from its disk.
///
/// As in etcd, all n initial members start with the same log: one [ConfChange.Kind#ADD_VOTER] for
/// each at indexes 1 to n, in term 1. Their [HardState] has term 1, no vote and commit index n. So
/// a member that joins later learns the initial membership from the log or a snapshot.
///
/// @param hardState the last persisted hard state
/// @param appliedIndex the state machine's applied index; committed entries after it are delivered
///     again
/// @param conf the membership at `appliedIndex`
/// @param timing the last two timing epochs at `appliedIndex`
/// @param log all entries since the last compaction; the older ones may be on disk only
public record Recovered(
    HardState hardState, long appliedIndex, ConfState conf, TimingHistory timing, EntryBuffer log) {
  public Recovered {
    requireNonNull(hardState, "hardState is null");
    requireNonNull(conf, "conf is null");
    requireNonNull(timing, "timing is null");
    requireNonNull(log, "log is null");
  }

  /// The state of a joining member with an empty disk.
  public static Recovered empty(Timing timing) {
    ConfState unknown = new ConfState(0, List.of(), List.of());
    return new Recovered(
        HardState.INITIAL, 0, unknown, TimingHistory.of(timing), new EntryBuffer(0, 0));
  }
}
