package io.coxswain.operator.storeclient;

/// A single-member change of the cluster's membership.
public sealed interface MembershipChange {
  /// Adds a member that receives the log and doesn't vote.
  record AddLearner(String peerUrl) implements MembershipChange {}

  /// Promotes a learner to a voter.
  record Promote(MemberId memberId) implements MembershipChange {}

  /// Changes a member's peer URL.
  record ChangePeerUrl(MemberId memberId, String peerUrl) implements MembershipChange {}

  /// Removes a member permanently. Its ID cannot be reused.
  record Remove(MemberId memberId) implements MembershipChange {}
}
