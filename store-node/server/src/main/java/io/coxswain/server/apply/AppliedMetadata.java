package io.coxswain.server.apply;

import io.coxswain.raft.ConfState;
import io.coxswain.raft.TimingHistory;
import io.coxswain.server.membership.MemberList;
import io.coxswain.server.version.ClusterLevel;

/// Applied index with the membership and timing in force there, written in the batch of the same index.
///
/// @param index last applied log index, 0 for a store in which nothing was applied yet
/// @param term term of that entry
/// @param conf membership in force
/// @param timing last two timing epochs
/// @param members the replicated member list
/// @param features the feature level in force
public record AppliedMetadata(
    long index,
    long term,
    ConfState conf,
    TimingHistory timing,
    MemberList members,
    ClusterLevel features) {

  /// The same, one entry further.
  AppliedMetadata at(long newIndex, long newTerm) {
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
