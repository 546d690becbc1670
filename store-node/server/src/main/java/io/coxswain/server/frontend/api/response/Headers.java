package io.coxswain.server.frontend.api.response;

import io.coxswain.api.etcd.ResponseHeader;
import io.coxswain.server.statemachine.contract.MemberFacts;
import io.coxswain.server.statemachine.contract.Proposals.Applied;
import io.coxswain.server.storage.mvcc.KvReads;

/// Response headers of this member.
public final class Headers {
  private final MemberFacts facts;
  private final KvReads kv;

  public Headers(MemberFacts facts, KvReads kv) {
    this.facts = facts;
    this.kv = kv;
  }

  /// Returns a header with the given revision.
  public ResponseHeader atRevision(long revision) {
    return atRevision(revision, facts.raftTerm());
  }

  /// Returns the header for an applied write.
  public ResponseHeader of(Applied applied) {
    return atRevision(applied.revision(), applied.raftTerm());
  }

  /// Returns a header with the current revision.
  public ResponseHeader atCurrentRevision() {
    return atRevision(kv.currentRevision());
  }

  /// Returns a header with revision 0, as in etcd's membership responses.
  public ResponseHeader withoutRevision() {
    return atRevision(0);
  }

  private ResponseHeader atRevision(long revision, long raftTerm) {
    return ResponseHeader.newBuilder()
        .setClusterId(facts.clusterId())
        .setMemberId(facts.memberId())
        .setRevision(revision)
        .setRaftTerm(raftTerm)
        .build();
  }
}
