package io.coxswain.raft;

import java.util.Comparator;

/// How well a voter is suited to succeed the leader. The best voter sorts first.
///
/// @param active whether the leader has heard from it within an election timeout
/// @param match the end of its log; the longest log needs the least catching up
record SuccessorRank(boolean active, Eligibility eligibility, long match)
    implements Comparable<SuccessorRank> {
  private static final Comparator<SuccessorRank> BEST_FIRST =
      Comparator.comparing((SuccessorRank rank) -> !rank.active)
          .thenComparing(SuccessorRank::eligibility)
          .thenComparingLong(rank -> -rank.match);

  @Override
  public int compareTo(SuccessorRank other) {
    return BEST_FIRST.compare(this, other);
  }
}
