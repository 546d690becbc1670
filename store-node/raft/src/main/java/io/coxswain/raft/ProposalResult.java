package io.coxswain.raft;

import static java.util.Objects.requireNonNull;

/// The result of a proposal. An accepted proposal is not yet committed: a later leader may still
/// overwrite its entries.
public sealed interface ProposalResult {
  /// The batch was appended to the leader's log in `term`, starting at `firstIndex`.
  record Accepted(long term, long firstIndex, int count) implements ProposalResult {}

  /// The batch was forwarded to `leader`, which accepts it only while it leads `term`.
  record Forwarded(long leader, long term) implements ProposalResult {}

  /// The proposal was rejected, and its entries will never be appended.
  record Refused(Reason reason) implements ProposalResult {
    public Refused {
      requireNonNull(reason, "reason is null");
    }
  }

  /// Why a proposal was refused.
  enum Reason {
    /// No leader is known here.
    NO_LEADER,
    /// A leader transfer is in progress. Retry shortly.
    TRANSFERRING,
    /// Too many bytes are uncommitted or not yet on disk. Retry later.
    FULL,
    /// The leader has not committed an entry of its own term yet, or the removal of one of two
    /// voters is uncommitted. Retry shortly.
    NOT_READY,
    /// A membership change is under way; only one at a time.
    PENDING_CONF_CHANGE,
    /// A timing change is uncommitted, which blocks other timing and membership changes.
    PENDING_TIMING_CHANGE,
    /// The timing change's epoch does not directly follow the current one.
    STALE_TIMING_EPOCH,
    /// The change is invalid for the current membership.
    INVALID_CONF_CHANGE,
    /// The cluster already has the maximum number of learners.
    TOO_MANY_LEARNERS,
    /// A batch with a membership or timing change may hold nothing else.
    MIXED_BATCH
  }
}
