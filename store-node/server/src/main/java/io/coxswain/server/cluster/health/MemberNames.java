package io.coxswain.server.cluster.health;

import io.coxswain.server.statemachine.contract.Membership.Member;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// The names by which findings refer to members.
public final class MemberNames {

  private MemberNames() {}

  /// Returns the unique names by member ID. etcd lets members share a name; findings use the IDs of those.
  public static Map<Long, String> of(List<Member> members) {
    List<String> all = members.stream().map(Member::name).toList();
    return members.stream()
        .filter(
            member -> !member.name().isEmpty() && Collections.frequency(all, member.name()) == 1)
        .collect(Collectors.toMap(Member::id, Member::name));
  }
}
