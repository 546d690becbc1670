package io.coxswain.cli.etcd.analysis;

import io.coxswain.cli.etcd.evidence.Timeouts;
import io.coxswain.client.report.Problem;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The result of `diagnose` for etcd. A null field is unknown.
///
/// @param server always `etcd`, which tells this report from that of a Coxswain cluster
/// @param healthy whether no problem is harmful
/// @param problems the harmful ones first
/// @param notes earlier history, and what the input could not show
/// @param migration null unless it was requested
public record EtcdReport(
    String server,
    String cluster,
    String at,
    @Nullable Boolean available,
    boolean healthy,
    List<Row> members,
    List<Problem> problems,
    Advice advice,
    List<String> notes,
    @Nullable Migration migration) {

  /// @param role `leader`, `voter` or `learner`
  /// @param evidence the kinds of input: `sample`, `host`, `metrics`, `totals` and `log`
  /// @param roundTripMillis the longest one to a peer
  public record Row(
      String name,
      String id,
      @Nullable String role,
      @Nullable String version,
      List<String> evidence,
      @Nullable Long fsyncs,
      @Nullable Double fsyncP99Millis,
      @Nullable Double roundTripMillis,
      @Nullable Long lateHeartbeats,
      @Nullable Long leaderChanges,
      @Nullable Long databaseBytes) {}

  /// The timeouts for etcd.
  ///
  /// @param assumed whether `current` was not found in the input
  /// @param keep whether `recommended` equals `current`
  /// @param flags `recommended` as etcd's flags
  /// @param cost how long a leader failure stops writes
  public record Advice(
      Timeouts current,
      boolean assumed,
      boolean keep,
      Timeouts recommended,
      String flags,
      String reason,
      String cost) {}

  public EtcdReport withMigration(Migration plan) {
    return new EtcdReport(
        server, cluster, at, available, healthy, members, problems, advice, notes, plan);
  }
}
