package io.coxswain.diagnosis.health;

import io.coxswain.api.telemetry.Health.Sickness;
import io.coxswain.api.telemetry.LinkHealth.State;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Decides whether the leader should transfer leadership to a healthier or better connected voter.
public final class LeadershipRule {

  private LeadershipRule() {}

  /// A possible successor: a voter that is neither the leader nor a tie-breaker.
  ///
  /// @param match the voter's match index
  /// @param unfit whether the voter is ineligible to lead
  public record Candidate(long id, long match, boolean unfit) {}

  /// Why leadership moves.
  public enum Reason {
    /// The leader's entries reach no quorum. The successor cannot catch up, so the leader steps down.
    NO_QUORUM,
    /// The leader is starved, or fails to persist or apply entries that the other voters commit.
    SICK,
    /// The successor reaches every voter that the leader reaches, and at least one more. Each such
    /// transfer increases the number of reached voters, so the transfers cannot cycle.
    BETTER_CONNECTED
  }

  /// A change of the leader.
  public record Move(long successor, Reason reason) {}

  /// Returns the leader transfer that is needed, or empty if the leader should stay.
  ///
  /// @param cluster the leader's view of the cluster
  /// @param sickness the leader's own sickness
  /// @param candidates in the order of Raft's ranking of successors
  public static Optional<Move> chooseTransfer(
      Connectivity cluster, Sickness sickness, List<Candidate> candidates) {
    List<Long> reached = cluster.reachableVoters(cluster.self(), State.LATE);
    if (!cluster.isQuorum(reached.size())) {
      // The successor cannot catch up, and voters reject a log that is shorter than their own.
      return healthy(cluster, candidates)
          .filter(candidate -> cluster.reachesQuorum(candidate.id(), State.VERIFIED))
          .max(Comparator.comparingLong(Candidate::match))
          .map(candidate -> new Move(candidate.id(), Reason.NO_QUORUM));
    }
    if (sickness != Sickness.NONE) {
      return healthy(cluster, candidates)
          .filter(candidate ->
              reached.contains(candidate.id()) && cluster.reachesQuorum(candidate.id(), State.UP))
          .findFirst()
          .map(candidate -> new Move(candidate.id(), Reason.SICK));
    }
    return healthy(cluster, candidates)
        .filter(candidate -> !candidate.unfit())
        .filter(candidate -> reachesMoreVotersThanLeader(cluster, candidate, reached))
        .findFirst()
        .map(candidate -> new Move(candidate.id(), Reason.BETTER_CONNECTED));
  }

  private static boolean reachesMoreVotersThanLeader(
      Connectivity cluster, Candidate candidate, List<Long> reachedByLeader) {
    return cluster.voters().stream()
            .anyMatch(voter ->
                cluster.isLinkBroken(cluster.self(), voter)
                    && cluster.isLinkNoWorseThan(State.VERIFIED, candidate.id(), voter))
        && cluster.reachableVoters(candidate.id(), State.VERIFIED).containsAll(reachedByLeader);
  }

  private static Stream<Candidate> healthy(Connectivity cluster, List<Candidate> candidates) {
    return candidates.stream().filter(candidate -> !cluster.isSickOrRecovering(candidate.id()));
  }

  /// Returns the voters that should not lead. A sick or recovering voter would have to transfer
  /// leadership again. A voter with a broken link to a voter that the current leader reaches would
  /// make that voter sick.
  static List<Long> ineligibleVoters(Connectivity cluster) {
    List<Long> reachedByLeader = cluster.reachableVoters(cluster.leader(), State.LATE);
    List<Long> ineligible = new ArrayList<>();
    for (long voter : cluster.voters()) {
      if (cluster.isSickOrRecovering(voter)
          || reachedByLeader.stream().anyMatch(other -> cluster.isLinkBroken(voter, other))) {
        ineligible.add(voter);
      }
    }
    return ineligible;
  }
}
