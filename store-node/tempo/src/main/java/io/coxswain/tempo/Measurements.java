package io.coxswain.tempo;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToDoubleFunction;

/// Everything measured that the timing rests on, at one moment.
///
/// @param leader the voter that leads; empty while nobody does
/// @param voters every voter, also one that can't be reached
/// @param links those that stand and are measured; links to and from others than voters are dropped
/// @param members others than voters are dropped
public record Measurements(
    Optional<String> leader,
    Set<String> voters,
    List<LinkMeasurement> links,
    List<MemberMeasurement> members) {
  public Measurements {
    Set<String> voting = Set.copyOf(voters);
    voters = voting;
    links =
        links.stream()
            .filter(link -> voting.contains(link.from()) && voting.contains(link.to()))
            .toList();
    members = members.stream().filter(member -> voting.contains(member.name())).toList();
  }

  Measurements without(Set<String> names) {
    Set<String> kept = new HashSet<>(voters);
    kept.removeAll(names);
    return new Measurements(leader.filter(kept::contains), kept, links, members);
  }

  /// Whether every voter answered, and the leader has measured its link to every other voter.
  /// Without that a timing may be raised on what is known, never lowered.
  public boolean complete() {
    return leader.isPresent()
        && members.size() == voters.size()
        && links.stream().filter(link -> link.from().equals(leader.get())).count()
            == voters.size() - 1;
  }

  /// The longest usual round trip; 0 without links.
  public double roundTripMillis() {
    return worstLink(LinkMeasurement::roundTripMillis);
  }

  double worstLink(ToDoubleFunction<LinkMeasurement> figure) {
    return links.stream().mapToDouble(figure).max().orElse(0);
  }

  double worstMember(ToDoubleFunction<MemberMeasurement> figure) {
    return members.stream().mapToDouble(figure).max().orElse(0);
  }
}
