package io.coxswain.operator.storeclient;

import io.coxswain.api.telemetry.Finding;
import io.coxswain.api.telemetry.Health;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// Combines the members' findings about sick members and broken links, for the operator and the CLI.
public final class HealthFindings {
  public static final String WRONG_MTU = "WrongMtu";
  public static final String DISK_FULL = "DiskFull";
  public static final String SLOW_DISK = "SlowDisk";
  public static final String BROKEN_LINK = "BrokenLink";
  public static final String MEMBER_CUT_OFF = "MemberCutOff";
  public static final String REPLICATION_STALLED = "ReplicationStalled";
  public static final String APPLY_STALLED = "ApplyStalled";
  public static final String MEMBER_UNREACHABLE = "MemberUnreachable";
  public static final String WRITES_STALLED = "WritesStalled";

  /// The causes whose culprit is a sick member.
  public static final Set<String> SICKNESSES =
      Set.of(DISK_FULL, SLOW_DISK, MEMBER_CUT_OFF, REPLICATION_STALLED, APPLY_STALLED);

  private static final List<String> CAUSES_BEFORE_EFFECTS =
      List.of(
          WRONG_MTU,
          DISK_FULL,
          SLOW_DISK,
          BROKEN_LINK,
          MEMBER_CUT_OFF,
          REPLICATION_STALLED,
          APPLY_STALLED,
          MEMBER_UNREACHABLE,
          WRITES_STALLED);

  private HealthFindings() {}

  /// Returns the oldest finding for each cause and culprit, with causes before their effects.
  public static List<Finding> union(Stream<Health> views) {
    List<Health> reported = views.toList();
    boolean leaderWorks = reported.stream().anyMatch(Health::getLeaderWorks);
    List<Finding> all =
        reported.stream()
            .flatMap(view -> credibleFindings(view, leaderWorks))
            .sorted(
                Comparator.comparingInt(
                        (Finding one) -> CAUSES_BEFORE_EFFECTS.indexOf(one.getCause()))
                    .thenComparing(Finding::getCulprit)
                    .thenComparingLong(one -> -one.getPendingMillis()))
            .toList();
    Set<List<String>> seen = new HashSet<>();
    return all.stream().filter(one -> seen.add(deduplicationKey(one))).toList();
  }

  /// The names of the members at fault: one, or both ends of a link.
  public static List<String> culprits(Finding finding) {
    return finding.getCause().equals(WRITES_STALLED)
        ? List.of()
        : List.of(finding.getCulprit().split(" to ", -1));
  }

  /// Drops the findings that other members' reports disprove.
  ///
  /// If a majority refuses a member's connections, the member reports two findings: that it is cut
  /// off, and that the others are unreachable. If the cluster has a working leader, only the first
  /// finding is true: a firewall blocks the member. Without a working leader, only the second is
  /// true: the quorum is lost.
  private static Stream<Finding> credibleFindings(Health view, boolean leaderWorks) {
    String disproved = leaderWorks ? MEMBER_UNREACHABLE : MEMBER_CUT_OFF;
    return view.getFindingsList().stream()
        .filter(one -> !(view.getQuorumRefuses() && one.getCause().equals(disproved)));
  }

  /// The key for deduplication. A member's own report that it is cut off supersedes the others'
  /// reports that it is unreachable.
  private static List<String> deduplicationKey(Finding finding) {
    String cause = finding.getCause();
    return List.of(cause.equals(MEMBER_UNREACHABLE) ? MEMBER_CUT_OFF : cause, finding.getCulprit());
  }
}
