package io.coxswain.operator.assess.membership;

import io.coxswain.operator.storeclient.MemberId;
import io.coxswain.operator.storeclient.MemberReport;
import io.coxswain.operator.view.ClusterView;
import io.coxswain.operator.view.LeaderView;
import io.coxswain.operator.view.PodView;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The health of the voters, derived from one status response of the confirmed leader. A member
/// that responds to the operator but not to the leader is unhealthy.
///
/// @param voters the IDs of all voters
/// @param healthy the voters that are recently active, keep up with the leader's log, and are not
///     sick
public record Health(Set<MemberId> voters, Set<MemberId> healthy) {
  /// The maximum lag of a healthy voter, in log entries. A voter that is further behind would need
  /// too long to acknowledge new entries.
  public static final long LAG_ENTRIES_MAX = 5000;

  public Health {
    voters = Set.copyOf(voters);
    healthy = Set.copyOf(healthy);
  }

  /// The health as the confirmed leader sees it; empty without a confirmed leader.
  public static Optional<Health> of(ClusterView view) {
    return view.confirmedLeader().map(leader -> asSeenBy(leader, SickMembers.sickFollowers(view)));
  }

  private static Health asSeenBy(LeaderView leader, Set<MemberId> sick) {
    MemberReport report = leader.report();
    Set<MemberId> voters =
        report.membership().members().stream()
            .filter(member -> !member.learner())
            .map(MemberReport.Listed::memberId)
            .collect(Collectors.toSet());
    Set<MemberId> healthy = new HashSet<>();
    healthy.add(report.memberId());
    report.raft().progress().stream()
        .filter(MemberReport.Progress::recentlyActive)
        .filter(peer -> report.raft().lastIndex() - peer.matchIndex() <= LAG_ENTRIES_MAX)
        .map(MemberReport.Progress::memberId)
        .forEach(healthy::add);
    healthy.removeAll(sick);
    healthy.retainAll(voters);
    return new Health(voters, healthy);
  }

  /// Returns a copy in which voters with terminating pods are unhealthy. They still respond during
  /// their `preStop` pause, but no step may rely on them.
  public Health withoutTerminating(ClusterView view) {
    Set<MemberId> staying = new HashSet<>(healthy);
    view.membersByPod()
        .forEach((pod, member) -> {
          if (Optional.ofNullable(view.pods().get(pod)).filter(PodView::deleting).isPresent()) {
            staying.remove(member.memberId());
          }
        });
    return new Health(voters, staying);
  }

  /// The best target for a leader transfer among the healthy voters that match `eligible`. It is the
  /// first by `preference`, with ties broken by the highest match index.
  public Optional<MemberId> bestSuccessor(
      LeaderView leader, Predicate<MemberId> eligible, Comparator<MemberId> preference) {
    return leader.report().raft().progress().stream()
        .filter(peer -> healthy.contains(peer.memberId()) && eligible.test(peer.memberId()))
        .min(
            Comparator.comparing(MemberReport.Progress::memberId, preference)
                .thenComparing(
                    Comparator.comparingLong(MemberReport.Progress::matchIndex).reversed()))
        .map(MemberReport.Progress::memberId);
  }

  public int voterCount() {
    return voters.size();
  }

  public int healthyCount() {
    return healthy.size();
  }

  /// The number of healthy voters that are not this StoreCluster's pods.
  public int healthyNonLocalCount(ClusterView view) {
    return (int)
        view.nonLocalMembers().stream()
            .filter(member -> healthy.contains(member.memberId()))
            .count();
  }

  public boolean allVotersHealthy() {
    return voters.equals(healthy);
  }

  /// The unhealthy voters: pod names for local members, and descriptions for the others.
  public List<String> unhealthyPods(ClusterView view) {
    Stream<String> pods =
        view.membersByPod().entrySet().stream()
            .filter(entry -> isUnhealthyVoter(entry.getValue()))
            .map(Map.Entry::getKey);
    Stream<String> elsewhere =
        view.nonLocalMembers().stream()
            .filter(this::isUnhealthyVoter)
            .map(Health::describeNonLocal);
    return Stream.concat(pods, elsewhere).toList();
  }

  /// Describes a member that does not run in this StoreCluster's pods.
  public static String describeNonLocal(MemberReport.Listed nonLocalMember) {
    if (!nonLocalMember.site().getName().isEmpty()) {
      return "%s in site %s".formatted(nonLocalMember.name(), nonLocalMember.site().getName());
    }
    return "member %s at %s"
        .formatted(nonLocalMember.memberId(), String.join(", ", nonLocalMember.peerUrls()));
  }

  private boolean isUnhealthyVoter(MemberReport.Listed member) {
    return voters.contains(member.memberId()) && !healthy.contains(member.memberId());
  }
}
