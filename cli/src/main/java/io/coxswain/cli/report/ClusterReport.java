package io.coxswain.cli.report;

import io.coxswain.client.report.Problem;
import io.coxswain.crd.v1alpha1.ConnectionStatus;
import io.coxswain.crd.v1alpha1.StandbyStatus;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The state of a cluster at one point in time. Times are RFC 3339. Null means unknown, and is
/// omitted from JSON.
///
/// @param available null if neither a member nor the operator reports the availability
/// @param healthy whether the cluster is available and has no harmful problem
/// @param members the members, with the leader first
/// @param sites null without sites
/// @param backup null without Kubernetes
/// @param standby null without `spec.standby`
/// @param connection null without Kubernetes
/// @param certificates the certificates, ordered by expiry
/// @param operator null without Kubernetes
/// @param problems the problems, with the harmful ones first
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
    @Nullable ConnectionStatus connection,
    List<Certificate> certificates,
    @Nullable Operator operator,
    List<Problem> problems) {

  /// @param supported the highest level that all responding members support
  /// @param message when the operator raises the level, or why it does not
  public record FeatureLevel(
      int current, int supported, @Nullable String raiseAt, @Nullable String message) {}

  /// @param role `leader`, `voter`, `learner`, or `pod` for a pod that is not in the member list
  /// @param silence why the member does not respond. Null if it responds, or if it is in another
  ///     site and no response is expected.
  /// @param lagEntries how many entries the member's persisted Raft log is behind the leader's
  public record Member(
      String name,
      String role,
      @Nullable String site,
      @Nullable String zone,
      @Nullable String node,
      @Nullable String silence,
      @Nullable Long lagEntries,
      @Nullable Figures figures) {}

  /// The measurements that a member reports about itself.
  ///
  /// @param diskSyncMillis the p99 fsync latency of the last minute, or 0 with too few samples
  /// @param pauseMillis the longest pause of the last five minutes
  /// @param links the links from this member to its peers
  public record Figures(
      String version,
      long uptimeSeconds,
      double diskSyncMillis,
      double pauseMillis,
      long usedBytes,
      List<Link> links) {}

  /// @param roundTripMillis the network's round-trip time, without host delays
  /// @param loss retransmissions per message, from 0 to 1
  public record Link(String to, boolean connected, @Nullable Double roundTripMillis, double loss) {}

  /// @param reason the leader's explanation of the target timeouts
  public record Timing(
      long heartbeatMillis, long electionMillis, boolean tuned, @Nullable String reason) {}

  /// Storage use. Each figure comes from the member that is closest to that limit.
  ///
  /// @param quotaBytes the quota, or 0 if there is none
  public record Space(long usedBytes, long quotaBytes, long diskFreeBytes, List<String> alarms) {}

  /// @param state the reason of `BackupReady`
  public record Backup(
      String state, @Nullable String newestAt, int snapshots, @Nullable String location) {}

  public record Certificate(String where, String endsAt) {}

  /// @param reason the reason of the `Progressing` condition
  /// @param message the message of that condition
  /// @param operation the operation in progress
  /// @param tasks the unfinished StoreTasks
  public record Operator(
      String reason, String message, @Nullable String operation, List<String> tasks) {}
}
