package io.coxswain.raft;

import io.coxswain.raft.progress.ProgressState;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// A member's Raft state at one point in time.
///
/// @param id this member's ID
/// @param term the current term
/// @param vote the member that it voted for in that term, or [MemberId#NONE]
/// @param role its role in that term
/// @param leader the known leader, or [MemberId#NONE]
/// @param commit the highest index known to be committed
/// @param applied the highest index reported as applied
/// @param persisted the highest index known to be on this member's disk
/// @param firstIndex the first index that has not been compacted
/// @param lastIndex the last index of the log
/// @param lastTerm the term of that entry
/// @param conf the current membership
/// @param timing the replicated timing
/// @param heartbeatNanos the effective heartbeat interval; a leader adopts an increase with a delay
/// @param electionNanos the effective election timeout, before jitter
/// @param transferee the target of a leader transfer, or [MemberId#NONE]
/// @param quorumContactGapNanos on the leader, the age of the newest heartbeat that a quorum has
///     acknowledged; otherwise 0
/// @param installingSnapshot whether a snapshot is being installed, which prevents campaigning
/// @param ignoredMessages the number of peer messages ignored since the start
/// @param progress on the leader, the progress of every other member by ID; otherwise empty
public record RaftStatus(
    long id,
    long term,
    long vote,
    RoleKind role,
    long leader,
    long commit,
    long applied,
    long persisted,
    long firstIndex,
    long lastIndex,
    long lastTerm,
    ConfState conf,
    TimingHistory timing,
    long heartbeatNanos,
    long electionNanos,
    long transferee,
    long quorumContactGapNanos,
    boolean installingSnapshot,
    long ignoredMessages,
    Map<Long, PeerProgress> progress) {
  public RaftStatus {
    progress = Collections.unmodifiableMap(new TreeMap<>(progress));
  }

  /// The other voters with their progress, from the best successor to the worst: responsive voters
  /// first, then by [Eligibility], and then by the longest log. Every choice of a successor starts
  /// from this list. Empty unless this member is the leader.
  public List<Map.Entry<Long, PeerProgress>> successors() {
    return progress.entrySet().stream()
        .filter(peer -> !peer.getValue().learner())
        .sorted(Map.Entry.comparingByValue(Comparator.comparing(PeerProgress::rank)))
        .toList();
  }

  /// The first of the [#successors()], if it is responsive.
  ///
  /// @param except a member to exclude, or [MemberId#NONE]
  public Optional<Long> bestTransferee(long except) {
    return successors().stream()
        .filter(peer -> peer.getKey() != except && peer.getValue().recentlyActive())
        .findFirst()
        .map(Map.Entry::getKey);
  }

  /// The leader's view of one other member.
  ///
  /// @param match the highest index known to be on its disk
  /// @param next the next index to send, greater than `match`
  /// @param state the replication mode
  /// @param learner whether it is a learner
  /// @param recentlyActive whether it was heard from within an election timeout
  /// @param silentNanos the time since its last message in this term, or [#NEVER_HEARD]
  /// @param inflightMessages the number of unacknowledged appends
  /// @param inflightBytes the size of the unacknowledged entries
  /// @param pendingSnapshot the minimum index of the snapshot being sent, or 0
  /// @param timingEpoch the newest timing epoch that it has acknowledged
  /// @param eligibility see [Input.RankLast]
  public record PeerProgress(
      long match,
      long next,
      ProgressState state,
      boolean learner,
      boolean recentlyActive,
      long silentNanos,
      int inflightMessages,
      long inflightBytes,
      long pendingSnapshot,
      long timingEpoch,
      Eligibility eligibility) {
    public static final long NEVER_HEARD = -1;

    public boolean isEligible() {
      return eligibility == Eligibility.ELIGIBLE;
    }

    private SuccessorRank rank() {
      return new SuccessorRank(recentlyActive, eligibility, match);
    }
  }
}
