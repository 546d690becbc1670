package io.coxswain.server.base.config;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// The etcd flags that are recognized but not supported. Flags that are irrelevant to Coxswain are
/// accepted with a warning. Flags that request a missing feature are rejected, unless their value
/// matches the member's actual behaviour.
final class UnsupportedFlags {

  /// How an unsupported flag is handled.
  sealed interface FlagHandling {
    String why();

    /// The values that match the member's actual behaviour. They are accepted without a warning.
    List<String> harmless();

    /// The flag is accepted with a warning and has no effect.
    record Ignored(String why, List<String> harmless) implements FlagHandling {
      public Ignored {
        harmless = List.copyOf(harmless);
      }
    }

    /// The flag is a configuration error.
    record Refused(String why, List<String> harmless) implements FlagHandling {
      public Refused {
        harmless = List.copyOf(harmless);
      }
    }
  }

  /// The `ignored` list in etcd's `server/etcdmain/config.go`, except `config`, which is most
  /// likely a mistake for `config-file`.
  private static final List<String> REMOVED_LONG_AGO =
      List.of(
          "cluster-active-size",
          "cluster-remove-delay",
          "cluster-sync-interval",
          "force",
          "max-result-buffer",
          "max-retry-attempts",
          "peer-heartbeat-interval",
          "peer-election-timeout",
          "retry-interval",
          "snapshot",
          "v",
          "vv");

  private static final Map<String, FlagHandling> BY_KEY = buildTable();

  private UnsupportedFlags() {}

  /// Looks up a flag that is not in [Flag].
  static Optional<FlagHandling> find(String key) {
    if (key.startsWith("experimental-")) {
      return Optional.of(
          new FlagHandling.Ignored("etcd removed its experimental flags in 3.7", List.of()));
    }
    return Optional.ofNullable(BY_KEY.get(key));
  }

  /// The names of all unsupported flags, sorted.
  static Iterable<String> keys() {
    return BY_KEY.keySet();
  }

  /// Whether the flag may be given without a value, like a Go boolean flag.
  static boolean isBoolean(String key) {
    return BOOLEANS.contains(key) || REMOVED_LONG_AGO.contains(key);
  }

  private static final List<String> BOOLEANS =
      List.of(
          "initial-election-tick-advance",
          "memory-mlock",
          "socket-reuse-port",
          "socket-reuse-address",
          "discovery-insecure-skip-tls-verify",
          "pre-vote",
          "peer-skip-client-san-verification",
          "enable-pprof",
          "enable-v2",
          "enable-distributed-tracing",
          "unsafe-no-fsync",
          "experimental-initial-corrupt-check",
          "experimental-compact-hash-check-enabled",
          "experimental-enable-lease-checkpoint",
          "experimental-enable-lease-checkpoint-persist",
          "experimental-peer-skip-client-san-verification",
          "experimental-memory-mlock",
          "experimental-txn-mode-write-with-shared-buffer",
          "experimental-stop-grpc-service-on-defrag",
          "experimental-enable-distributed-tracing");

  private static Map<String, FlagHandling> buildTable() {
    Map<String, FlagHandling> table = new TreeMap<>();
    ignoreIrrelevantFlags(table);
    ignoreFixedBehaviourFlags(table);
    ignoreTracingFlags(table);
    addSecurityFlags(table);
    addDiscoveryFlags(table);
    addV2Flags(table);
    refuse(table, "tracing is not implemented", "enable-distributed-tracing", "false");
    return table;
  }

  private static void ignoreIrrelevantFlags(Map<String, FlagHandling> table) {
    ignore(table, "WAL segments are deleted as soon as no member needs them", "max-wals");
    ignore(
        table,
        "the state store is one RocksDB directory and has no snapshot files",
        "max-snapshots");
    ignore(
        table,
        "the state store uses RocksDB, not bbolt",
        "backend-bbolt-freelist-type",
        "backend-batch-interval",
        "backend-batch-limit",
        "bootstrap-defrag-threshold-megabytes");
    ignore(
        table,
        "compaction adapts to the write rate automatically",
        "compaction-batch-limit",
        "compaction-sleep-interval");
    ignore(table, "there is no v2 store", "v2-deprecation");
    ignore(table, "only one log encoder exists", "logger");
    ignore(table, "peers communicate over gRPC streams", "raft-read-timeout", "raft-write-timeout");
    ignore(
        table,
        "a new cluster elects at once; a restarted member waits for a full election timeout",
        "initial-election-tick-advance");
    ignore(table, "memory is not locked; run without swap", "memory-mlock");
    ignore(
        table,
        "a port can be rebound immediately and is not shared between processes",
        "socket-reuse-port",
        "socket-reuse-address",
        "socket-options");
    ignore(table, "there is no earlier version to downgrade to", "downgrade-check-time");
    ignore(
        table,
        "slow requests are logged by --warning-apply-duration",
        "warning-unary-request-duration");
    ignore(table, "pprof is specific to Go; use jcmd and Java Flight Recorder", "enable-pprof");
  }

  private static void ignoreTracingFlags(Map<String, FlagHandling> table) {
    ignore(
        table,
        "tracing is not implemented",
        "distributed-tracing-address",
        "distributed-tracing-service-name",
        "distributed-tracing-instance-id",
        "distributed-tracing-sampling-rate");
  }

  private static void ignoreFixedBehaviourFlags(Map<String, FlagHandling> table) {
    ignore(table, "etcd also ignores it", REMOVED_LONG_AGO.toArray(String[]::new));
    table.put("pre-vote", new FlagHandling.Ignored("pre-vote is always on", List.of("true")));
    table.put(
        "unsafe-no-fsync",
        new FlagHandling.Ignored(
            "a member acknowledges writes only after fsync", List.of("false")));
  }

  private static void addSecurityFlags(Map<String, FlagHandling> table) {
    ignore(
        table,
        "a peer's certificate is not checked against its source address",
        "peer-skip-client-san-verification");
    refuse(
        table,
        "use --client-cert-allowed-hostname to restrict client certificates",
        "client-cert-allowed-cn",
        "");
  }

  private static void addDiscoveryFlags(Map<String, FlagHandling> table) {
    for (String key :
        List.of("discovery", "discovery-proxy", "discovery-srv", "discovery-srv-name")) {
      refuse(
          table,
          "only v3 discovery is implemented; use --discovery-endpoints or --initial-cluster",
          key,
          "");
    }
    refuse(table, "it is a section of the configuration file", "discovery-config", "");
    ignore(table, "there is no v2 proxy", "discovery-fallback");
    ignore(
        table,
        "discovery uses only --discovery-request-timeout",
        "discovery-dial-timeout",
        "discovery-keepalive-time",
        "discovery-keepalive-timeout");
    table.put(
        "discovery-insecure-skip-tls-verify",
        new FlagHandling.Ignored(
            "certificates are always verified; set --discovery-cacert", List.of("false")));
  }

  /// Adds the v2 API and proxy flags of etcd 3.5. Existing configurations often set them to their
  /// default values.
  private static void addV2Flags(Map<String, FlagHandling> table) {
    refuse(
        table,
        "the v2 API is not served and its keys are not converted; move its clients to v3 first",
        "enable-v2",
        "false");
    refuse(table, "there is no v2 proxy", "proxy", "off");
    ignore(
        table,
        "there is no v2 proxy",
        "proxy-dial-timeout",
        "proxy-failure-wait",
        "proxy-read-timeout",
        "proxy-refresh-interval",
        "proxy-write-timeout");
  }

  private static void ignore(Map<String, FlagHandling> table, String why, String... keys) {
    for (String key : keys) {
      table.put(key, new FlagHandling.Ignored(why, List.of()));
    }
  }

  private static void refuse(
      Map<String, FlagHandling> table, String why, String key, String... harmless) {
    table.put(key, new FlagHandling.Refused(why, List.of(harmless)));
  }
}
