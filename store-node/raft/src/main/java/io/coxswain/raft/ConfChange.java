package io.coxswain.raft;

import static java.util.Objects.requireNonNull;

/// A membership change that adds, promotes, removes or updates a single member.
///
/// With single-member changes, every old quorum overlaps every new one (thesis 4.1), so joint
/// consensus is not needed. The next change is rejected until this one has committed.
///
/// @param kind the type of change
/// @param memberId the affected member
/// @param context opaque bytes for the caller, such as names and addresses
public record ConfChange(Kind kind, long memberId, Bytes context) {
  /// The types of change, with the same meaning as in etcd.
  public enum Kind {
    /// Adds a voter, or promotes a learner to one.
    ADD_VOTER,
    /// Adds a member that receives the log but does not count toward a quorum.
    ADD_LEARNER,
    /// Removes a voter or a learner.
    REMOVE,
    /// Changes only the member's context, and does not affect quorums.
    UPDATE
  }

  public ConfChange {
    requireNonNull(kind, "kind is null");
    MemberId.requireValid("memberId", memberId);
    requireNonNull(context, "context is null");
  }
}
