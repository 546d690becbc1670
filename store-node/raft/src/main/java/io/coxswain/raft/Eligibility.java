package io.coxswain.raft;

/// Whether a voter should become the leader, from the best to the worst. See [Input.RankLast].
public enum Eligibility {
  ELIGIBLE,
  /// It can lead, but would transfer leadership again.
  INELIGIBLE,
  /// It may be unable to win an election or to serve as the leader.
  SICK
}
