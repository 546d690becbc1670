package io.coxswain.operator.assess.membership;

import com.google.common.collect.Sets;
import io.coxswain.operator.storeclient.MemberId;
import io.coxswain.operator.storeclient.MemberReport;
import io.coxswain.operator.view.ClusterView;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Computes how many pods a node drain must leave running so that a connected quorum remains while
/// links between voters are broken (decision 092). A quorum is connected if one of its voters can
/// lead and reaches the others.
public final class ConnectedQuorum {
  private final Health health;
  private final List<MemberReport.Listed> listed;
  private final List<BrokenLink> broken;

  /// The voters that a drain could evict: this StoreCluster's voters whose pods are ready or about
  /// to become ready.
  private final Set<MemberId> evictable = new HashSet<>();

  private ConnectedQuorum(ClusterView view, Health health) {
    this.health = health;
    this.listed = view.membership().orElseThrow().members();
    view.membersByPod()
        .forEach((pod, member) -> {
          if (!member.learner()
              && (view.isReady(pod) || health.healthy().contains(member.memberId()))) {
            evictable.add(member.memberId());
          }
        });
    this.broken = BrokenLink.findAmong(view, Sets.union(evictable, health.healthy()));
  }

  /// The lowest `minAvailable` with which every choice of evictions leaves a connected quorum. It is 0 if no link is known to be broken, and no
  /// member has a full disk. Such a member can be ready, although it does not help to commit.
  public static int minAvailable(ClusterView view) {
    return Health.of(view)
        .map(health -> new ConnectedQuorum(view, health.withoutTerminating(view)))
        .filter(quorum -> !quorum.broken.isEmpty() || !ShortDisks.fullMembers(view).isEmpty())
        .map(ConnectedQuorum::podsToKeep)
        .orElse(0);
  }

  private int podsToKeep() {
    int evictions = 0;
    while (evictions < evictable.size()
        && Sets.combinations(evictable, evictions + 1).stream()
            .allMatch(this::survivesEvictionOf)) {
      evictions++;
    }
    return evictable.size() - evictions;
  }

  private boolean survivesEvictionOf(Set<MemberId> evicted) {
    Set<MemberId> staying = Sets.difference(health.healthy(), evicted);
    return listed.stream()
        .filter(member -> member.canLead() && staying.contains(member.memberId()))
        .anyMatch(leader ->
            QuorumMath.canCommit(health.voterCount(), reachableCount(leader.memberId(), staying)));
  }

  private int reachableCount(MemberId leader, Set<MemberId> voters) {
    return (int)
        voters.stream()
            .filter(voter -> broken.stream().noneMatch(link -> link.connects(leader, voter)))
            .count();
  }
}
