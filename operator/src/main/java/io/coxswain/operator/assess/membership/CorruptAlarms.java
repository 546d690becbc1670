package io.coxswain.operator.assess.membership;

import io.coxswain.operator.storeclient.MemberId;
import io.coxswain.operator.storeclient.MemberReport;
import io.coxswain.operator.view.ClusterView;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Interprets the CORRUPT alarm. While the alarm is active, the cluster rejects all writes and
/// every member fails its readiness probe. A person must disarm it.
public final class CorruptAlarms {
  /// The member ID that the alarm carries when no majority of members has equal data.
  private static final MemberId UNKNOWN = new MemberId(0);

  private CorruptAlarms() {}

  /// Whether the alarm says that this member's data differs.
  public static boolean isRaisedFor(ClusterView view, MemberId member) {
    return corruptMembers(view).contains(member);
  }

  /// The effect of the alarm and the next step; empty if it is not active.
  public static Optional<String> describe(ClusterView view) {
    return corruptMembers(view).isEmpty()
        ? Optional.empty()
        : Optional.of("writes are rejected (CORRUPT): " + remedy(view));
  }

  private static String remedy(ClusterView view) {
    if (isRaisedFor(view, UNKNOWN)) {
      return "the members' data differs and no majority agrees; see"
          + " docs/monitoring.md#coxswaindatadamaged";
    }
    String name = view.names().name();
    String namespace = view.names().namespace();
    return view.membersByPod().entrySet().stream()
        .filter(member -> isRaisedFor(view, member.getValue().memberId()))
        .map(Map.Entry::getKey)
        .findFirst()
        .map(pod ->
            "the data of %s differs from that of the other members; to discard it, run: kubectl coxswain replace %s %s -n %s --no-wait"
                .formatted(pod, name, pod, namespace))
        .or(() ->
            view.nonLocalMembers().stream()
                .filter(member -> isRaisedFor(view, member.memberId()))
                .findFirst()
                .map(member ->
                    "the data of %s differs from that of the other members; remove that member"
                        .formatted(Health.describeNonLocal(member))))
        .orElseGet(() ->
            "the member whose data differed was removed; to resume writes, run: kubectl coxswain connect %s -n %s -- etcdctl alarm disarm"
                .formatted(name, namespace));
  }

  private static List<MemberId> corruptMembers(ClusterView view) {
    return view.confirmedLeader()
        .flatMap(leader -> leader.report().space())
        .map(MemberReport.Space::corruptMembers)
        .orElse(List.of());
  }
}
