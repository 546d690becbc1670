package io.coxswain.server.base.metrics;

import static io.coxswain.server.base.metrics.MetricType.*;

/// The metric families of memory and tenant limits, fair sharing and redirected clients.
public enum LimitMetric implements MetricFamily {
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
  CLIENT_POOL_BYTES(
      GAUGE,
      "coxswain_client_pool_bytes",
      "Bytes in use in a pool that clients share: streams, anonymous_streams,"
          + " waiting_calls or open_requests.",
      "pool"),
  CLIENT_POOL_LIMIT(
      GAUGE, "coxswain_client_pool_limit_bytes", "Size of a pool that clients share.", "pool"),
  CLIENT_POOL_REJECTED(
      COUNTER,
      "coxswain_client_pool_rejected_total",
      "Calls that were rejected or evicted because a pool that clients share was full.",
      "pool"),
  CLIENT_REDIRECTS(
      COUNTER,
      "coxswain_client_redirects_total",
      "Calls that this member rejected or ended because it was sick. The client is go, java,"
          + " patroni, node or other.",
      "client",
      "cause"),
  CLIENT_DRAINS(
      COUNTER,
      "coxswain_client_drains_total",
      "Times that this member closed its client connections because it was sick."),
  WRITE_QUEUE_LENGTH(
      GAUGE,
      "coxswain_write_queue_length",
      "Writes that wait for their turn to be proposed by this member."),
  WRITE_QUEUE_WAIT(
      DISK_SECONDS,
      "coxswain_write_queue_wait_seconds",
      "How long writes waited for their turn. Writes that did not wait are not counted."),
  PACING_DUTY_CYCLE(
      GAUGE,
      "coxswain_pacing_duty_cycle",
      "CPUs that a heavy user may use for each kind of work while a quiet tenant is active."
          + " 0 if nobody is paced."),
  TENANT_USAGE(
      GAUGE,
      "coxswain_tenant_usage",
      "A tenant's use of a resource: bytes (with history), keys, leases, watchers"
          + " (on this member) or key_memory (bytes in the key index).",
      "tenant",
      "resource"),
  TENANT_LIMIT(
      GAUGE,
      "coxswain_tenant_limit",
      "A tenant's limit for a resource. Absent if there is none.",
      "tenant",
      "resource"),
  TENANT_REJECTED(
      COUNTER,
      "coxswain_tenant_rejected_total",
      "Requests to this member that were rejected because they exceeded a tenant's limit.",
      "tenant",
      "resource"),
  TENANT_WOULD_REJECT(
      COUNTER,
      "coxswain_tenant_would_reject_total",
      "Requests to this member that exceeded the limit of a tenant in observe mode.",
      "tenant",
      "resource"),
  TENANT_WEIGHT(
      GAUGE,
      "coxswain_tenant_weight",
      "A tenant's scheduling weight, labelled with its mode: enforce or observe.",
      "tenant",
      "mode");

  private final Spec spec;

  LimitMetric(MetricType type, String name, String help, String... labels) {
    this.spec = new Spec(type, name, help, labels);
  }

  @Override
  public Spec spec() {
    return spec;
  }
}
