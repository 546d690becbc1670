package io.coxswain.tempo;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// The measurements that the timeouts are computed from.
///
/// @param leader the leader's name, or empty if there is no leader
/// @param voters every voter, reachable or not
/// @param spare tie-breakers that the quorum does not need at present
/// @param links the connected and measured links; links of non-voters are dropped
/// @param stalls recent stalls, newest first; stalls of former or excluded voters are dropped
/// @param syncMillis the slowest voter's p99 fsync latency
/// @param leases whether the cluster has any leases
public record Measurements(
    Optional<String> leader,
    Set<String> voters,
    Set<String> spare,
    List<LinkMeasurement> links,
    List<Stall> stalls,
    double syncMillis,
    boolean leases) {

  public Measurements {
    Set<String> voting = Set.copyOf(voters);
    voters = voting;
    spare = spare.stream().filter(voting::contains).collect(Collectors.toUnmodifiableSet());
    links =
        links.stream()
            .filter(link -> voting.contains(link.from()) && voting.contains(link.to()))
            .toList();
    stalls = stalls.stream().filter(stall -> voting.contains(stall.leader())).toList();
  }

  Measurements withoutVoters(Set<String> names) {
    Set<String> kept = new HashSet<>(voters);
    kept.removeAll(names);
    return new Measurements(
        leader.filter(kept::contains), kept, spare, links, stalls, syncMillis, leases);
  }

  /// Returns a copy with every round-trip time multiplied by `factor`.
  Measurements withRoundTripsScaledBy(double factor) {
    List<LinkMeasurement> longer =
        links.stream()
            .map(link ->
                new LinkMeasurement(link.from(), link.to(), factor * link.roundTripMillis()))
            .toList();
    return new Measurements(leader, voters, spare, longer, stalls, syncMillis, leases);
  }

  /// Whether the round trip between the leader and every other voter has been measured from both
  /// ends. Timeouts are lowered only then.
  public boolean isComplete() {
    return leader.isPresent()
        && voters.stream()
            .filter(voter -> !voter.equals(leader.get()))
            .allMatch(voter -> hasLink(leader.get(), voter) && hasLink(voter, leader.get()));
  }

  private boolean hasLink(String from, String to) {
    return links.stream().anyMatch(link -> link.from().equals(from) && link.to().equals(to));
  }

  /// The longest round trip; 0 without links.
  public double roundTripMillis() {
    return links.stream().mapToDouble(LinkMeasurement::roundTripMillis).max().orElse(0);
  }
}
