package io.coxswain.operator.storeclient;

/// Proof that a member has served a linearizable read, which means that a quorum confirmed the
/// leader after the read arrived.
///
/// @param memberId the member that served the read
/// @param term the term in which it was served
public record ReadProof(MemberId memberId, long term) {
  /// Whether the read was served by this leader, in the term that it reported.
  public boolean confirms(MemberReport leader) {
    return memberId.equals(leader.memberId()) && term == leader.raft().term();
  }
}
