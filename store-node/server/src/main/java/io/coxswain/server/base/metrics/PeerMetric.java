package io.coxswain.server.base.metrics;

import static io.coxswain.server.base.metrics.MetricType.*;

/// The metric families of the links to other members and of snapshot transfers.
public enum PeerMetric implements MetricFamily {
  SNAPSHOT_FILE_SYNC(
      DISK_SECONDS,
      "etcd_snap_db_fsync_duration_seconds",
      "Duration of one fsync of a received snapshot file."),
  SNAPSHOT_SAVE(
      TRANSFER_SECONDS,
      "etcd_snap_db_save_total_duration_seconds",
      "Time to save a complete received snapshot to disk."),
  KNOWN_PEERS(
      GAUGE, "etcd_network_known_peers", "Known members, including this one.", "Local", "Remote"),
  ACTIVE_PEERS(GAUGE, "etcd_network_active_peers", "Connected peers.", "Local", "Remote"),
  DISCONNECTS(
      COUNTER, "etcd_network_disconnected_peers_total", "Lost connections.", "Local", "Remote"),
  PEER_SENT_BYTES(COUNTER, "etcd_network_peer_sent_bytes_total", "Bytes sent to a member.", "To"),
  PEER_RECEIVED_BYTES(
      COUNTER, "etcd_network_peer_received_bytes_total", "Bytes received from a member.", "From"),
  PEER_SENT_FAILURES(
      COUNTER, "etcd_network_peer_sent_failures_total", "Messages that failed to send.", "To"),
  PEER_RECEIVED_FAILURES(
      COUNTER,
      "etcd_network_peer_received_failures_total",
      "Messages and snapshots from a member that could not be accepted.",
      "From"),
  PEER_ROUND_TRIP(
      ROUND_TRIP_SECONDS,
      "etcd_network_peer_round_trip_time_seconds",
      "Echo time: the round trip plus host delays.",
      "To"),
  SNAPSHOTS_SENT(
      COUNTER_WITHOUT_SUFFIX,
      "etcd_network_snapshot_send_success",
      "Snapshots sent to a member successfully.",
      "To"),
  SNAPSHOTS_SENT_FAILED(
      COUNTER_WITHOUT_SUFFIX,
      "etcd_network_snapshot_send_failures",
      "Failed attempts to send a snapshot to a member.",
      "To"),
  SNAPSHOTS_SENT_RUNNING(
      GAUGE, "etcd_network_snapshot_send_inflights_total", "Snapshots being sent.", "To"),
  SNAPSHOTS_SENT_TIME(
      TRANSFER_SECONDS,
      "etcd_network_snapshot_send_total_duration_seconds",
      "Time to send a snapshot to a member.",
      "To"),
  SNAPSHOTS_RECEIVED(
      COUNTER_WITHOUT_SUFFIX,
      "etcd_network_snapshot_receive_success",
      "Snapshots received from a member successfully.",
      "From"),
  SNAPSHOTS_RECEIVED_FAILED(
      COUNTER_WITHOUT_SUFFIX,
      "etcd_network_snapshot_receive_failures",
      "Failed attempts to receive a snapshot from a member.",
      "From"),
  SNAPSHOTS_RECEIVED_RUNNING(
      GAUGE,
      "etcd_network_snapshot_receive_inflights_total",
      "Snapshots currently being received from a member.",
      "From"),
  SNAPSHOTS_RECEIVED_TIME(
      TRANSFER_SECONDS,
      "etcd_network_snapshot_receive_total_duration_seconds",
      "Time to receive a snapshot from a member.",
      "From"),
  DISTANCE(GAUGE, "coxswain_peer_distance_seconds", "Round-trip time without host delays.", "To"),
  TCP_ROUND_TRIP(
      GAUGE, "coxswain_peer_tcp_rtt_seconds", "Kernel TCP round-trip time to a member.", "To"),
  CLOCK_OFFSET(
      GAUGE,
      "coxswain_peer_clock_offset_seconds",
      "How far a member's wall clock is ahead of this member's, to within half of the echo time.",
      "To"),
  LINK_P99(
      GAUGE,
      "coxswain_peer_round_trip_p99_seconds",
      "99th percentile of the echo time to a member in the last 5 to 10 minutes.",
      "To"),
  LINK_LOSS(
      GAUGE,
      "coxswain_peer_loss_ratio",
      "Fraction of the messages to a member that TCP retransmitted in the last 5 to"
          + " 10 minutes.",
      "To");

  private final Spec spec;

  PeerMetric(MetricType type, String name, String help, String... labels) {
    this.spec = new Spec(type, name, help, labels);
  }

  @Override
  public Spec spec() {
    return spec;
  }
}
