package io.coxswain.cli.report;

import io.coxswain.crd.v1alpha1.StandbyStatus;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// One cluster at one moment. Times are RFC 3339; null means unknown, and is left out of JSON.
///
/// @param available null: neither members nor the operator tell
/// @param healthy it is available, and no problem does harm
/// @param members the leader first
/// @param sites null without sites
/// @param backup null without Kubernetes
/// @param standby null without `spec.standby`
/// @param certificates the first to end comes first
/// @param operator null without Kubernetes
/// @param problems the harmful ones first
public record ClusterReport(
    String cluster,
    String at,
    @Nullable Boolean available,
    boolean healthy,
    @Nullable String clusterId,
    @Nullable Long term,
    @Nullable FeatureLevel featureLevel,
    List<Member> members,
    @Nullable SitesReport sites,
    @Nullable Timing timing,
    @Nullable Space space,
    @Nullable Backup backup,
    @Nullable StandbyStatus standby,
    List<Certificate> certificates,
    @Nullable Operator operator,
    List<Problem> problems) {

  /// @param supported the highest level that all responding members support
  /// @param message when the operator raises the level, or why it does not
  public record FeatureLevel(
      int current, int supported, @Nullable String raiseAt, @Nullable String message) {}

  /// @param role leader, voter or learner; `pod` for one that is in no member list
  /// @param silence why it does not answer; null: it does, or it is in another site and connected to this one
  /// @param lagEntries by how many log entries its disk is behind the leader's
  public record Member(
      String name,
      String role,
      @Nullable String site,
      @Nullable String zone,
      @Nullable String node,
      @Nullable String silence,
      @Nullable Long lagEntries,
      @Nullable Figures figures) {}

  /// What a member says of itself.
  ///
  /// @param diskSyncMillis 99th percentile of the last minute; 0: too few
  /// @param pauseMillis the longest of the last five minutes
  /// @param links from it to the others
  public record Figures(
      String version,
      long uptimeSeconds,
      double diskSyncMillis,
      double pauseMillis,
      long usedBytes,
      List<Link> links) {}

  /// @param roundTripMillis the median
  /// @param loss retransmissions for each message, 0 to 1
  public record Link(String to, boolean connected, @Nullable Double roundTripMillis, double loss) {}

  /// @param reason why the timing that suits is what it is
  public record Timing(
      long heartbeatMillis, long electionMillis, boolean tuned, @Nullable String reason) {}

  /// Of the member that is nearest to each limit.
  ///
  /// @param quotaBytes 0: none
  public record Space(long usedBytes, long quotaBytes, long diskFreeBytes, List<String> alarms) {}

  /// @param state the reason of `BackupReady`
  public record Backup(
      String state, @Nullable String newestAt, int snapshots, @Nullable String location) {}

  public record Certificate(String where, String endsAt) {}

  /// @param reason of `Progressing`, as is the message
  /// @param operation the change in flight
  /// @param tasks those that are not over
  public record Operator(
      String reason, String message, @Nullable String operation, List<String> tasks) {}

  /// @param culprit a member or a link; empty: the cluster
  /// @param done about it so far; may be empty
  public record Problem(
      String reason,
      String culprit,
      boolean harmful,
      @Nullable String since,
      String evidence,
      String done,
      String remedy) {}
}
