package io.coxswain.server.base.metrics;

import static io.coxswain.server.base.metrics.MetricType.*;

import com.google.common.collect.ObjectArrays;

/// The metric families of consensus, client requests and the process.
public enum ServerMetric implements MetricFamily {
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
  GRPC_STARTED(COUNTER, "grpc_server_started_total", "RPCs started.", rpcLabels()),
  GRPC_HANDLED(
      COUNTER,
      "grpc_server_handled_total",
      "RPCs completed, by status code.",
      rpcLabels("grpc_code")),
  GRPC_RECEIVED(COUNTER, "grpc_server_msg_received_total", "gRPC messages received.", rpcLabels()),
  GRPC_SENT(COUNTER, "grpc_server_msg_sent_total", "gRPC messages sent.", rpcLabels()),
  GRPC_HANDLING(
      CALL_SECONDS,
      "grpc_server_handling_seconds",
      "RPC duration. Reported only with --metrics=extensive.",
      rpcLabels()),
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
  SITE_MEMBERS(GAUGE, "coxswain_site_members", "Members with this member's value of `--site`."),
  CERTIFICATE_EXPIRES(
      GAUGE,
      "coxswain_certificate_expires_timestamp_seconds",
      "Unix time at which the certificate that this member presents to clients or"
          + " peers expires.",
      "for"),
  BUILD_INFO(
      GAUGE, "coxswain_build_info", "Always 1, labelled with the Coxswain version.", "version");

  private final Spec spec;

  ServerMetric(MetricType type, String name, String help, String... labels) {
    this.spec = new Spec(type, name, help, labels);
  }

  @Override
  public Spec spec() {
    return spec;
  }

  private static String[] rpcLabels(String... more) {
    String[] common = {"grpc_type", "grpc_service", "grpc_method"};
    return ObjectArrays.concat(common, more, String.class);
  }
}
