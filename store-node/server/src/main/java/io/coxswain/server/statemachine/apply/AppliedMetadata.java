package io.coxswain.server.statemachine.apply;

import io.coxswain.raft.ConfState;
import io.coxswain.raft.TimingHistory;
import io.coxswain.server.base.version.ClusterLevel;
import io.coxswain.server.statemachine.membership.MemberList;

/// The applied index, and the membership and timing in effect at that index. They are written in
/// the same batch.
///
/// @param index the last applied log index; 0 if no entry has been applied
/// @param term the term of that entry
/// @param conf the voters and learners
/// @param timing the last two timing epochs
/// @param members the replicated member list
/// @param features the cluster's feature level
public record AppliedMetadata(
    long index,
    long term,
    ConfState conf,
    TimingHistory timing,
    MemberList members,
    ClusterLevel features) {

  AppliedMetadata withAppliedIndex(long newIndex, long newTerm) {
    return new AppliedMetadata(newIndex, newTerm, conf, timing, members, features);
  }

  AppliedMetadata with(ConfState newConf, MemberList newMembers) {
    return new AppliedMetadata(index, term, newConf, timing, newMembers, features);
  }

  AppliedMetadata with(TimingHistory newTiming) {
    return new AppliedMetadata(index, term, conf, newTiming, members, features);
  }

  AppliedMetadata with(ClusterLevel newFeatures) {
    return new AppliedMetadata(index, term, conf, timing, members, newFeatures);
  }
}
