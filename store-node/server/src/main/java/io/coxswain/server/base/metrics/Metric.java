package io.coxswain.server.base.metrics;

import static io.coxswain.server.base.metrics.MetricType.*;

import java.util.List;

/// The metric families other than [LimitMetric] and [HealthMetric]: name, type, labels, buckets. Names, labels and buckets are etcd's where they begin with `etcd_`, `grpc_` or
/// `process_`; ours begin with `coxswain_`.
public enum Metric implements MetricFamily {
  HAS_LEADER(GAUGE, "etcd_server_has_leader", "Whether a leader is known: 1 or 0."),
  IS_LEADER(GAUGE, "etcd_server_is_leader", "Whether this member is the leader: 1 or 0."),
  IS_LEARNER(GAUGE, "etcd_server_is_learner", "Whether this member is a learner: 1 or 0."),
  SERVER_ID(GAUGE, "etcd_server_id", "Always 1, labelled with the member ID.", "server_id"),
  SERVER_VERSION(
      GAUGE,
      "etcd_server_version",
      "Always 1, labelled with the etcd API version of this member.",
      "server_version"),
  CLUSTER_VERSION(
      GAUGE,
      "etcd_cluster_version",
      "Always 1, labelled with the etcd API version of the cluster.",
      "cluster_version"),
  LEADER_CHANGES(COUNTER, "etcd_server_leader_changes_seen_total", "Leader changes seen."),
  PROPOSALS_COMMITTED(
      GAUGE, "etcd_server_proposals_committed_total", "Index of the last committed entry."),
  PROPOSALS_APPLIED(
      GAUGE, "etcd_server_proposals_applied_total", "Index of the last applied entry."),
  PROPOSALS_PENDING(GAUGE, "etcd_server_proposals_pending", "Proposals not yet applied."),
  PROPOSALS_FAILED(COUNTER, "etcd_server_proposals_failed_total", "Proposals that failed."),
  READ_INDEXES_FAILED(
      COUNTER, "etcd_server_read_indexes_failed_total", "Linearizable reads that failed."),
  SLOW_READ_INDEXES(
      COUNTER,
      "etcd_server_slow_read_indexes_total",
      "Read index requests without a response after 500 ms and three round trips."),
  HEARTBEATS_LATE(
      COUNTER,
      "etcd_server_heartbeat_send_failures_total",
      "Heartbeats that this leader sent more than two heartbeat intervals after the"
          + " previous one."),
  PROMOTIONS(
      COUNTER_WITHOUT_SUFFIX,
      "etcd_server_learner_promote_successes",
      "Learners that this leader promoted to voters."),
  PROMOTIONS_REFUSED(
      COUNTER_WITHOUT_SUFFIX,
      "etcd_server_learner_promote_failures",
      "Learner promotions that this leader rejected, by reason.",
      "Reason"),
  SNAPSHOT_APPLYING(
      GAUGE,
      "etcd_server_snapshot_apply_in_progress_total",
      "1 while this member is installing a snapshot, otherwise 0."),
  APPLY_TIME(
      APPLY_SECONDS,
      "etcd_server_apply_duration_seconds",
      "Time to apply one committed request, excluding the commit that"
          + " etcd_disk_backend_commit_duration_seconds measures.",
      "version",
      "op",
      "success"),
  RANGE_TIME(
      APPLY_SECONDS,
      "etcd_server_range_duration_seconds",
      "Time to read one range from the state store.",
      "success"),
  REQUEST_TIME(
      DISK_SECONDS,
      "etcd_server_request_duration_seconds",
      "Duration of a client request, from validation until this member applied or read it.",
      "type",
      "success"),
  FEATURES(
      GAUGE,
      "etcd_server_feature_enabled",
      "Whether a feature gate is enabled: 1 or 0. Gates that are accepted and ignored"
          + " report 0.",
      "name",
      "stage"),
  SLOW_APPLY(
      COUNTER,
      "etcd_server_slow_apply_total",
      "Batches of entries that took longer to apply than --warning-apply-duration."),
  ALARMS(
      GAUGE, "etcd_debugging_server_alarms", "1 for each active alarm.", "server_id", "alarm_type"),
  AUTH_REVISION(GAUGE, "etcd_debugging_auth_revision", "Current revision of the users and roles."),
  LEASES_EXPIRED(
      COUNTER,
      "etcd_debugging_server_lease_expired_total",
      "Leases that expired while this member was the leader."),
  QUOTA(GAUGE, "etcd_server_quota_backend_bytes", "Storage quota, in bytes."),
  CLIENT_REQUESTS(
      COUNTER,
      "etcd_server_client_requests_total",
      "Client requests, by the API version that the client reports.",
      "type",
      "client_api_version"),
  HEALTH_SUCCESS(
      COUNTER_WITHOUT_SUFFIX, "etcd_server_health_success", "Successful /health checks."),
  HEALTH_FAILURES(COUNTER_WITHOUT_SUFFIX, "etcd_server_health_failures", "Failed /health checks."),
  HEALTH_CHECK(
      GAUGE,
      "etcd_server_healthcheck",
      "Last result of a check of /livez or /readyz: 1 or 0.",
      "type",
      "name"),
  HEALTH_CHECKS(
      COUNTER,
      "etcd_server_healthchecks_total",
      "Results of the checks of /livez and /readyz.",
      "type",
      "name",
      "status"),

  WAL_FSYNC(DISK_SECONDS, "etcd_disk_wal_fsync_duration_seconds", "Duration of one WAL fsync."),
  WAL_BYTES(GAUGE, "etcd_disk_wal_write_bytes_total", "Bytes written to the WAL."),
  WAL_WRITE(
      DISK_SECONDS,
      "etcd_disk_wal_write_duration_seconds",
      "Duration of one WAL write, excluding fsync."),
  BACKEND_COMMIT(
      DISK_SECONDS,
      "etcd_disk_backend_commit_duration_seconds",
      "Time to commit one batch of applied entries to the state store, including"
          + " write stalls."),
  BACKEND_COPY(
      COPY_SECONDS,
      "etcd_disk_backend_snapshot_duration_seconds",
      "Time to create a snapshot for another member."),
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
      ROUND_TRIP_SECONDS, "etcd_network_peer_round_trip_time_seconds", "Round-trip time.", "To"),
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
  CLIENT_SENT_BYTES(
      COUNTER, "etcd_network_client_grpc_sent_bytes_total", "Bytes sent to gRPC clients."),
  CLIENT_RECEIVED_BYTES(
      COUNTER,
      "etcd_network_client_grpc_received_bytes_total",
      "Bytes received from gRPC clients."),
  STREAM_FAILURES(
      COUNTER,
      "etcd_network_server_stream_failures_total",
      "Client streams that failed because a message could not be received.",
      "Type",
      "API"),

  DB_SIZE(
      GAUGE,
      "etcd_mvcc_db_total_size_in_bytes",
      "Logical size of the keys and their uncompacted history, in bytes."),
  DB_SIZE_IN_USE(
      GAUGE,
      "etcd_mvcc_db_total_size_in_use_in_bytes",
      "Logical size in use, in bytes. It equals the total size, because"
          + " defragmentation has nothing to reclaim."),
  PUTS(COUNTER, "etcd_mvcc_put_total", "Puts applied."),
  RANGES(COUNTER, "etcd_mvcc_range_total", "Range requests served."),
  DELETES(COUNTER, "etcd_mvcc_delete_total", "Deletes applied."),
  TXNS(COUNTER, "etcd_mvcc_txn_total", "Read and write transactions with more than one operation."),
  HASH_TIME(
      HASH_SECONDS,
      "etcd_mvcc_hash_rev_duration_seconds",
      "Time to hash the history up to a revision, for HashKV and corruption checks."),
  OPEN_READS(
      GAUGE,
      "etcd_mvcc_db_open_read_transactions",
      "Open read views of the state store: historical reads, watches that are"
          + " catching up, and hashes."),
  PUT_BYTES(
      GAUGE,
      "etcd_debugging_mvcc_total_put_size_in_bytes",
      "Bytes of keys and values put since the member started."),
  CURRENT_REVISION(GAUGE, "etcd_debugging_mvcc_current_revision", "Current revision of the store."),
  COMPACT_REVISION(
      GAUGE, "etcd_debugging_mvcc_compact_revision", "Revision of the last compaction."),
  COMPACTED_KEYS(
      COUNTER, "etcd_debugging_mvcc_db_compaction_keys_total", "Revisions removed by compaction."),
  COMPACTION_LAST(
      GAUGE,
      "etcd_debugging_mvcc_db_compaction_last",
      "Unix time at which the last compaction finished, or 0 if none has since the"
          + " member started."),
  COMPACTION_PAUSE(
      PAUSE_MILLISECONDS,
      "etcd_debugging_mvcc_db_compaction_pause_duration_milliseconds",
      "Time for which one compaction step paused the applying of entries."),
  COMPACTION_TIME(
      COMPACTION_MILLISECONDS,
      "etcd_debugging_mvcc_db_compaction_total_duration_milliseconds",
      "Time from the start of a compaction until all compacted revisions were removed."),
  KEYS(GAUGE, "etcd_debugging_mvcc_keys_total", "Current number of keys."),
  WATCHERS(GAUGE, "etcd_debugging_mvcc_watcher_total", "Watches."),
  WATCH_STREAMS(GAUGE, "etcd_debugging_mvcc_watch_stream_total", "Open watch streams."),
  SLOW_WATCHERS(
      GAUGE, "etcd_debugging_mvcc_slow_watcher_total", "Watchers catching up from history."),
  EVENTS_SENT(COUNTER, "etcd_debugging_mvcc_events_total", "Events sent to watchers."),
  WATCH_EVENTS_TIME(
      DISK_SECONDS,
      "etcd_debugging_server_watch_send_loop_watch_stream_duration_seconds",
      "Time to pass one watch response with events to its stream."),
  WATCH_EVENT_TIME(
      DISK_SECONDS,
      "etcd_debugging_server_watch_send_loop_watch_stream_duration_per_event_seconds",
      "Time to pass one watch response to its stream, divided by its number of events."),
  WATCH_CONTROL_TIME(
      DISK_SECONDS,
      "etcd_debugging_server_watch_send_loop_control_stream_duration_seconds",
      "Time to pass one watch creation or cancellation response to its stream."),
  WATCH_PROGRESS_TIME(
      DISK_SECONDS,
      "etcd_debugging_server_watch_send_loop_progress_duration_seconds",
      "Time to pass one progress notification to its stream."),
  LEASES_GRANTED(COUNTER, "etcd_debugging_lease_granted_total", "Leases granted."),
  LEASES_REVOKED(COUNTER, "etcd_debugging_lease_revoked_total", "Leases revoked."),
  LEASES_RENEWED(
      COUNTER, "etcd_debugging_lease_renewed_total", "Lease renewals handled by this leader."),
  LEASE_TTL(
      TTL_SECONDS, "etcd_debugging_lease_ttl_total", "TTLs of the leases granted, in seconds."),

  GRPC_STARTED(
      COUNTER,
      "grpc_server_started_total",
      "RPCs started.",
      "grpc_type",
      "grpc_service",
      "grpc_method"),
  GRPC_HANDLED(
      COUNTER,
      "grpc_server_handled_total",
      "RPCs completed, by status code.",
      "grpc_type",
      "grpc_service",
      "grpc_method",
      "grpc_code"),
  GRPC_RECEIVED(
      COUNTER,
      "grpc_server_msg_received_total",
      "gRPC messages received.",
      "grpc_type",
      "grpc_service",
      "grpc_method"),
  GRPC_SENT(
      COUNTER,
      "grpc_server_msg_sent_total",
      "gRPC messages sent.",
      "grpc_type",
      "grpc_service",
      "grpc_method"),

  GRPC_HANDLING(
      CALL_SECONDS,
      "grpc_server_handling_seconds",
      "RPC duration. Reported only with --metrics=extensive.",
      "grpc_type",
      "grpc_service",
      "grpc_method"),

  FDS_USED(GAUGE, "os_fd_used", "Open file descriptors."),
  FDS_LIMIT(GAUGE, "os_fd_limit", "Maximum number of open file descriptors."),
  PROCESS_CPU(COUNTER, "process_cpu_seconds_total", "CPU time, user and system."),
  PROCESS_FDS(GAUGE, "process_open_fds", "Open file descriptors."),
  PROCESS_FDS_MAX(GAUGE, "process_max_fds", "Maximum number of open file descriptors."),
  PROCESS_RESIDENT(GAUGE, "process_resident_memory_bytes", "Resident memory in bytes."),
  PROCESS_VIRTUAL(GAUGE, "process_virtual_memory_bytes", "Virtual memory in bytes."),
  PROCESS_VIRTUAL_MAX(
      GAUGE, "process_virtual_memory_max_bytes", "Maximum virtual memory in bytes."),
  PROCESS_RECEIVED(
      COUNTER,
      "process_network_receive_bytes_total",
      "Bytes received in the network namespace of this process."),
  PROCESS_SENT(
      COUNTER,
      "process_network_transmit_bytes_total",
      "Bytes sent in the network namespace of this process."),
  PROCESS_START(GAUGE, "process_start_time_seconds", "Unix time at which the process started."),

  TIMING_EPOCH(
      GAUGE,
      "coxswain_timing_epoch",
      "Current timing epoch: the version of the replicated heartbeat interval and"
          + " election timeout."),
  TIMING_HEARTBEAT(GAUGE, "coxswain_timing_heartbeat_seconds", "Current heartbeat interval."),
  TIMING_ELECTION(GAUGE, "coxswain_timing_election_seconds", "Current election timeout."),
  QUORUM_CONTACT(
      GAUGE,
      "coxswain_quorum_contact_gap_seconds",
      "On the leader, the age of the newest message that a quorum has acknowledged. 0"
          + " on other members."),
  QUORUM_CONTACT_PEAK(
      GAUGE,
      "coxswain_quorum_contact_gap_peak_seconds",
      "Longest gap in the leader's contact with a quorum in the last hour."),
  PAUSE_P999(
      GAUGE,
      "coxswain_pause_p999_seconds",
      "Time-weighted 99.9th percentile of process pauses (GC, CPU throttling, a"
          + " frozen host) in the last hour."),
  PAUSE_MAX(GAUGE, "coxswain_pause_max_seconds", "Longest process pause in the last hour."),
  SYNC_P99(
      GAUGE,
      "coxswain_log_sync_p99_seconds",
      "99th percentile of WAL fsync duration in the last hour."),
  OLDEST_UNSYNCED(
      GAUGE,
      "coxswain_log_oldest_unsynced_seconds",
      "Age of the oldest entry that awaits fsync. It is the first sign of a hung disk."),
  TIMING_TARGET(
      GAUGE, "coxswain_timing_target_seconds", "Election timeout that timeout tuning recommends."),
  TIMER_SHARE(
      GAUGE,
      "coxswain_timer_used_ratio",
      "Fraction of the election timeout that elapses between heartbeats."),
  FINDING(
      GAUGE,
      "coxswain_finding",
      "Severity of a diagnosis finding: 2 is harmful, 1 is informational, 0 is absent.",
      "cause"),
  CULPRIT(
      GAUGE,
      "coxswain_finding_culprit",
      "Severity of each finding on a member or link: 2 is harmful, 1 is informational.",
      "cause",
      "culprit"),
  UNFIT(GAUGE, "coxswain_unfit", "1 while this member is ineligible to lead, otherwise 0."),
  CAMPAIGNS(COUNTER, "coxswain_campaigns_total", "Elections that this member started.", "trigger"),
  THROTTLED(
      GAUGE,
      "coxswain_cpu_throttled_ratio",
      "Fraction of CPU periods that were throttled in the last 30 s."),
  STEAL(
      GAUGE,
      "coxswain_cpu_steal_ratio",
      "Fraction of CPU time stolen by the hypervisor in the last 30 s."),
  RUN_QUEUE(GAUGE, "coxswain_cpu_wait_ratio", "Fraction of the last 30 s spent waiting for a CPU."),
  PRESSURE(
      GAUGE,
      "coxswain_pressure_ratio",
      "Fraction of time stalled on a resource (PSI, 10 s average).",
      "resource"),
  QUEUE_AGE(GAUGE, "coxswain_queue_age_seconds", "Age of the oldest item in a queue.", "queue"),
  DISTANCE(GAUGE, "coxswain_peer_distance_seconds", "Round-trip time without host delays.", "To"),
  TCP_ROUND_TRIP(
      GAUGE, "coxswain_peer_tcp_rtt_seconds", "Kernel TCP round-trip time to a member.", "To"),
  DISK_FREE(GAUGE, "coxswain_disk_free_bytes", "Free disk space at the last check, in bytes."),
  DISK_LOW(GAUGE, "coxswain_disk_low", "1 while low disk space blocks writes, otherwise 0."),
  SITE_MEMBERS(GAUGE, "coxswain_site_members", "Members with this member's value of `--site`."),
  LINK_P99(
      GAUGE,
      "coxswain_peer_round_trip_p99_seconds",
      "99th percentile of the round-trip time to a member in the last 5 to 10 minutes.",
      "To"),
  CERTIFICATE_EXPIRES(
      GAUGE,
      "coxswain_certificate_expires_timestamp_seconds",
      "Unix time at which the certificate that this member presents to clients or"
          + " peers expires.",
      "for"),
  LINK_LOSS(
      GAUGE,
      "coxswain_peer_loss_ratio",
      "Fraction of the messages to a member that TCP retransmitted in the last 5 to"
          + " 10 minutes.",
      "To"),
  STATE_ON_DISK(
      GAUGE, "coxswain_state_disk_bytes", "Approximate size of the state store on disk, in bytes."),
  MEMORY_TAKEN(
      GAUGE,
      "coxswain_memory_share_bytes",
      "Bytes in use in one share of this member's memory budget.",
      "share"),
  MEMORY_PEAK(
      GAUGE,
      "coxswain_memory_share_peak_bytes",
      "Peak bytes in use in a memory share since the member started.",
      "share"),
  MEMORY_BOUND(
      GAUGE,
      "coxswain_memory_share_limit_bytes",
      "Size of a memory share in bytes, derived from the member's memory limit.",
      "share"),
  MEMORY_PART(
      GAUGE,
      "coxswain_memory_part_bytes",
      "Bytes in use in one part of this member's memory: the heap, off-heap buffers,"
          + " or RocksDB's caches and memtables.",
      "part"),
  MEMORY_PART_MAX(
      GAUGE,
      "coxswain_memory_part_limit_bytes",
      "Limit of a memory part in bytes. The reserve is unallocated headroom;"
          + " `process_resident_memory_bytes` must stay below the total.",
      "part"),
  CLIENT_CONNECTIONS(GAUGE, "coxswain_client_connections", "Open client connections."),
  CLIENT_CONNECTIONS_MAX(
      GAUGE,
      "coxswain_client_connections_limit",
      "Maximum number of client connections, derived from the file descriptor limit"
          + " and the memory that keys leave free."),

  BUILD_INFO(
      GAUGE, "coxswain_build_info", "Always 1, labelled with the Coxswain version.", "version");

  private final MetricType type;
  private final String familyName;
  private final String help;
  private final String labels;

  Metric(MetricType type, String familyName, String help, String... labels) {
    this.type = type;
    this.familyName = familyName;
    this.help = help;
    this.labels = String.join(",", labels);
  }

  @Override
  public MetricType type() {
    return type;
  }

  @Override
  public String familyName() {
    return familyName;
  }

  @Override
  public String help() {
    return help;
  }

  @Override
  public List<String> labels() {
    return labels.isEmpty() ? List.of() : List.of(labels.split(",", -1));
  }
}
