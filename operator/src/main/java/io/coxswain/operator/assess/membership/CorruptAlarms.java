package io.coxswain.operator.assess.membership;

import io.coxswain.operator.storeclient.MemberId;
import io.coxswain.operator.storeclient.MemberReport;
import io.coxswain.operator.view.ClusterView;
import java.util.List;
import java.util.Optional;

/// Interprets the CORRUPT alarm. While the alarm is active, the cluster rejects all writes and
/// every member fails its readiness probe. The operator ends it if the [HashVerdict] shows which
/// member is wrong. Otherwise a person must.
public final class CorruptAlarms {
  /// The page that tells a person how to find the correct data.
  public static final String RUNBOOK = "docs/runbooks/data-differs.md";

  private CorruptAlarms() {}

  /// Whether the alarm says that this member's data differs.
  public static boolean isRaisedFor(ClusterView view, MemberId member) {
    return corruptMembers(view).contains(member);
  }

  /// A member that the alarm names, and that the operator has removed because its data differed.
  /// The member's PVC is the proof. Any other alarm may be somebody's way to stop writes.
  public static Optional<MemberId> findRemovedAsDiffering(ClusterView view) {
    return corruptMembers(view).stream()
        .filter(id -> findListed(view, id).isEmpty())
        .filter(id ->
            view.volumes().values().stream()
                .anyMatch(volume -> volume.differingMember().equals(Optional.of(id.toString()))))
        .findFirst();
  }

  /// The effect of the alarm and the next step; empty if it is not active.
  public static Optional<String> describe(ClusterView view) {
    return HashVerdict.of(view)
        .map(verdict ->
            switch (verdict) {
              case HashVerdict.Pending(String member) ->
                  "the operator is waiting for the data hash of %s; if this lasts, see %s"
                      .formatted(member, RUNBOOK);
              case HashVerdict.Undecided(String why) -> describeUndecided(view, why);
              case HashVerdict.Majority(List<MemberId> differing) ->
                  differing.isEmpty()
                      ? describeAgreement(view)
                      : describeRemoval(view, differing.getFirst());
            })
        .map("writes are rejected (CORRUPT): "::concat);
  }

  private static String describeUndecided(ClusterView view, String why) {
    return "%sthe operator cannot tell which data is right, because %s; delete no volume before you have followed %s"
        .formatted(describeNamedMember(view).map(text -> text + "; ").orElse(""), why, RUNBOOK);
  }

  private static Optional<String> describeNamedMember(ClusterView view) {
    return corruptMembers(view).stream()
        .flatMap(id -> findListed(view, id).stream())
        .findFirst()
        .map(member -> "the alarm names " + name(view, member));
  }

  private static String describeRemoval(ClusterView view, MemberId id) {
    MemberReport.Listed member = findListed(view, id).orElseThrow();
    return "the data of %s differs from that of the majority; %s removes that member, keeps its PVC, and resumes writes"
        .formatted(
            name(view, member),
            view.podOf(member).isPresent() ? "the operator" : "the operator of its site");
  }

  private static String describeAgreement(ClusterView view) {
    if (findRemovedAsDiffering(view).isPresent()) {
      return "the member whose data differed was removed; the operator disarms its alarm";
    }
    List<MemberId> hashed =
        view.memberReports()
            .filter(report -> report.dataHash().isPresent())
            .map(MemberReport::memberId)
            .toList();
    return corruptMembers(view).stream()
        .filter(id -> !hashed.contains(id))
        .flatMap(id -> findListed(view, id).stream())
        .findFirst()
        .map(member ->
            "the alarm names %s, which does not respond; start it so that the operator can compare its data, or see %s"
                .formatted(name(view, member), RUNBOOK))
        .orElseGet(() ->
            "the members that respond have equal data; unless somebody raised the alarm to stop writes, run: kubectl coxswain connect %s -n %s -- etcdctl alarm disarm"
                .formatted(view.names().name(), view.names().namespace()));
  }

  private static Optional<MemberReport.Listed> findListed(ClusterView view, MemberId id) {
    return view.membership().stream()
        .flatMap(list -> list.members().stream())
        .filter(member -> member.memberId().equals(id))
        .findFirst();
  }

  private static String name(ClusterView view, MemberReport.Listed member) {
    return view.podOf(member).orElseGet(() -> Health.describeNonLocal(member));
  }

  /// The members that the alarm names. ID 0 means that the leader found no majority.
  static List<MemberId> corruptMembers(ClusterView view) {
    return view.confirmedLeader()
        .flatMap(leader -> leader.report().space())
        .map(MemberReport.Space::corruptMembers)
        .orElse(List.of());
  }
}
