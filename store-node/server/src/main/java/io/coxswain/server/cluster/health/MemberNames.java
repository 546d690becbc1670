package io.coxswain.server.cluster.health;

import io.coxswain.server.statemachine.contract.Membership.Member;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// The names by which findings refer to members.
public final class MemberNames {

  private MemberNames() {}

  /// Returns the names by member ID, omitting empty and duplicate names. etcd allows members to
  /// share a name, so findings refer to such members by ID.
  public static Map<Long, String> of(List<Member> members) {
    List<String> all = members.stream().map(Member::name).toList();
    return members.stream()
        .filter(
            member -> !member.name().isEmpty() && Collections.frequency(all, member.name()) == 1)
        .collect(Collectors.toMap(Member::id, Member::name));
  }
}
