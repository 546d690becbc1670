package io.coxswain.server.cluster.consensus;

import io.coxswain.server.statemachine.contract.Membership.Member;
import io.coxswain.server.statemachine.membership.MemberList;
import io.coxswain.server.statemachine.membership.ReconfigCheck;
import java.util.Iterator;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/// Counts the learner promotions that this member checked as the leader, by outcome. Thread-safe.
public final class PromotionCounts {
  private final Supplier<MemberList> members;
  private final Set<Long> proposed = ConcurrentHashMap.newKeySet();
  private final Map<String, Long> refusals = new ConcurrentHashMap<>();
  private long promoted;

  public PromotionCounts(Supplier<MemberList> members) {
    this.members = members;
  }

  public void recordVerdict(long memberId, ReconfigCheck.Verdict verdict) {
    switch (verdict) {
      case ReconfigCheck.Verdict.Allowed _ -> proposed.add(memberId);
      case ReconfigCheck.Verdict.Denied(var error) -> refusals.merge(error.text(), 1L, Long::sum);
      case ReconfigCheck.Verdict.Outdated _ -> {}
    }
  }

  /// Returns the number of proposed promotions that took effect. Their outcomes are not tracked as
  /// they happen: each call looks up the pending ones in the member list.
  public synchronized long successes() {
    Iterator<Long> each = proposed.iterator();
    while (each.hasNext()) {
      long id = each.next();
      Optional<Member> member =
          members.get().members().stream().filter(one -> one.id() == id).findFirst();
      if (member.isEmpty() || !member.get().learner()) {
        promoted += member.isPresent() ? 1 : 0;
        each.remove();
      }
    }
    return promoted;
  }

  /// The number of rejected promotions, by error text.
  public Map<String, Long> failures() {
    return Map.copyOf(refusals);
  }
}
