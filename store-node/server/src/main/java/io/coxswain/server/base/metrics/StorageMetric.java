package io.coxswain.server.base.metrics;

import static io.coxswain.server.base.metrics.MetricType.*;

/// The metric families of the WAL, the state store, watches and leases.
public enum StorageMetric implements MetricFamily {
  LEASES_EXPIRED(
      COUNTER,
      "etcd_debugging_server_lease_expired_total",
      "Leases that expired while this member was the leader."),
  QUOTA(GAUGE, "etcd_server_quota_backend_bytes", "Storage quota, in bytes."),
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
  DISK_FREE(GAUGE, "coxswain_disk_free_bytes", "Free disk space at the last check, in bytes."),
  DISK_LOW(GAUGE, "coxswain_disk_low", "1 while the member is short of disk space, otherwise 0."),
  STATE_ON_DISK(
      GAUGE, "coxswain_state_disk_bytes", "Approximate size of the state store on disk, in bytes.");

  private final Spec spec;

  StorageMetric(MetricType type, String name, String help, String... labels) {
    this.spec = new Spec(type, name, help, labels);
  }

  @Override
  public Spec spec() {
    return spec;
  }
}
