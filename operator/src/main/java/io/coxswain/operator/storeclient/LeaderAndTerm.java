package io.coxswain.operator.storeclient;

/// The leader as one member sees it.
///
/// @param term the member's term
/// @param leader the leader's ID, or 0 if the member knows no leader
public record LeaderAndTerm(long term, MemberId leader) {}
