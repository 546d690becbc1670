package io.coxswain.operator.storeclient;

/// A member has served a linearizable read: a quorum confirmed its leader after the read arrived.
///
/// @param memberId the member that served it
/// @param term the term in which it did
public record ReadProof(MemberId memberId, long term) {
  /// Whether the same member served it in the term of its report.
  public boolean confirms(MemberReport leader) {
    return memberId.equals(leader.memberId()) && term == leader.raft().term();
  }
}
