package io.coxswain.diagnosis.health;

import io.coxswain.api.telemetry.Health.Sickness;
import io.coxswain.api.telemetry.LinkHealth.State;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// Decides whether the leader gives way to a voter that is healthier or better connected.
public final class LeadershipRule {

  private LeadershipRule() {}

  /// Another voter that is not a tie-breaker.
  ///
  /// @param match the last index of the leader's log that it holds
  /// @param unfit whether the diagnosis finds it too slow to lead
  public record Candidate(long id, long match, boolean unfit) {}

  /// Why leadership moves.
  public enum Reason {
    /// The leader's entries reach no quorum. The successor cannot catch up, so the leader steps down.
    NO_QUORUM,
    /// The others commit, and the leader does not persist or apply.
    SICK,
    /// The successor reaches every voter that the leader reaches, and more. Each such move gains a voter, so moves come to an end.
    BETTER_CONNECTED
  }

  /// A change of the leader.
  public record Move(long successor, Reason reason) {}

  /// Returns the move that the leader should make now, if any.
  ///
  /// @param cluster as the leader sees it
  /// @param sickness the leader's own
  public static Optional<Move> of(
      Connectivity cluster, Sickness sickness, List<Candidate> candidates) {
    List<Long> reached = cluster.reached(cluster.self(), State.LATE);
    if (!cluster.isQuorum(reached.size())) {
      return best(cluster, candidates, one -> cluster.reachesQuorum(one.id(), State.VERIFIED))
          .map(id -> new Move(id, Reason.NO_QUORUM));
    }
    if (sickness != Sickness.NONE) {
      return best(
              cluster,
              candidates,
              one -> reached.contains(one.id()) && cluster.reachesQuorum(one.id(), State.UP))
          .map(id -> new Move(id, Reason.SICK));
    }
    return best(cluster, candidates, one -> !one.unfit() && reachesMore(cluster, one, reached))
        .map(id -> new Move(id, Reason.BETTER_CONNECTED));
  }

  private static boolean reachesMore(Connectivity cluster, Candidate one, List<Long> byLeader) {
    return cluster.voters().stream()
            .anyMatch(voter ->
                cluster.isBroken(cluster.self(), voter)
                    && cluster.isAtLeast(State.VERIFIED, one.id(), voter))
        && cluster.reached(one.id(), State.VERIFIED).containsAll(byLeader);
  }

  /// The longest log comes first, because the others do not vote for a shorter one than their own.
  private static Optional<Long> best(
      Connectivity cluster, List<Candidate> candidates, Predicate<Candidate> suits) {
    return candidates.stream()
        .filter(one -> !cluster.isSickOrRecovering(one.id()) && suits.test(one))
        .max(Comparator.comparingLong(Candidate::match).thenComparing(one -> !one.unfit()))
        .map(Candidate::id);
  }

  /// The voters from which leadership would move away again, or under which another voter would become sick.
  static List<Long> ineligible(Connectivity cluster) {
    List<Long> byLeader = cluster.reached(cluster.leader(), State.LATE);
    List<Long> ineligible = new ArrayList<>();
    for (long voter : cluster.voters()) {
      if (cluster.isSickOrRecovering(voter)
          || byLeader.stream().anyMatch(other -> cluster.isBroken(voter, other))) {
        ineligible.add(voter);
      }
    }
    return ineligible;
  }
}
