package io.coxswain.raft.quorum;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongPredicate;

/// The votes of one election. Only each voter's first response counts.
public final class VoteTally {
  /// The state of an election.
  public enum Outcome {
    WON,
    LOST,
    OPEN
  }

  private final Map<Long, Boolean> votes = new HashMap<>();

  public void record(long voter, boolean granted) {
    votes.putIfAbsent(voter, granted);
  }

  /// The outcome among `voters`. Responses from other members are ignored.
  ///
  /// @param isDown whether a voter is known to be down, and so will not respond
  public Outcome outcome(List<Long> voters, LongPredicate isDown) {
    int granted = 0;
    int open = 0;
    for (Long voter : voters) {
      Boolean vote = votes.get(voter);
      if (vote == null) {
        open += isDown.test(voter) ? 0 : 1;
      } else if (vote) {
        granted++;
      }
    }
    int needed = Quorum.sizeFor(voters.size());
    if (granted >= needed) {
      return Outcome.WON;
    }
    return granted + open < needed ? Outcome.LOST : Outcome.OPEN;
  }
}
