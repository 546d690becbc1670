package io.coxswain.operator.assess.membership;

import io.coxswain.operator.assess.ByteSize;
import io.coxswain.operator.storeclient.MemberId;
import io.coxswain.operator.storeclient.MemberReport;
import io.coxswain.operator.view.ClusterView;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Finds the members that are short of disk space, in their own reports (decision 011).
public final class ShortDisks {
  private ShortDisks() {}

  /// The members that have stopped appending entries.
  public static Set<MemberId> fullMembers(ClusterView view) {
    return view.memberReports()
        .filter(report -> diskOf(report).isFull())
        .map(MemberReport::memberId)
        .collect(Collectors.toSet());
  }

  /// Whether the member of this pod has stopped appending entries.
  public static boolean isFull(ClusterView view, String pod) {
    return view.report(pod).filter(report -> diskOf(report).isFull()).isPresent();
  }

  /// Whether the cluster accepts writes, and would raise NOSPACE while one more voter is down.
  public static boolean wouldRestartStopWrites(ClusterView view, Health health) {
    long low =
        lowMembers(view).stream().filter(one -> health.healthy().contains(one.memberId())).count();
    int withSpace = health.healthyCount() - (int) low;
    return low > 0 && withSpace == QuorumMath.quorum(health.voterCount());
  }

  /// Names each member that is short of space, and how much it needs; empty if there is none.
  public static Optional<String> describe(ClusterView view) {
    return lowMembers(view).stream().map(ShortDisks::describe).reduce((a, b) -> a + ", and " + b);
  }

  private static String describe(MemberReport member) {
    MemberReport.Disk disk = diskOf(member);
    return "the disk of %s is %s%s"
        .formatted(
            member.name(),
            disk.isFull() ? "full" : "nearly full",
            disk.neededBytes() > 0
                ? " and needs %s more".formatted(ByteSize.format(disk.neededBytes()))
                : "");
  }

  private static List<MemberReport> lowMembers(ClusterView view) {
    return view.memberReports()
        .filter(report -> diskOf(report).isLow())
        .sorted(Comparator.comparing(MemberReport::name))
        .toList();
  }

  private static MemberReport.Disk diskOf(MemberReport report) {
    return report.space().map(MemberReport.Space::disk).orElse(MemberReport.Disk.ENOUGH);
  }
}
