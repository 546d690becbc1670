package io.coxswain.server.config;

import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Every flag that is served: etcd's name, default and meaning (etcd `server/embed/config.go`), and a few
/// of ours in the last group. `--x-y` is also `ETCD_X_Y` in the environment and `x-y` in the file.
enum Flag {
  NAME(Group.MEMBER, Kind.TEXT, "default", "Human-readable name for this member."),
  DATA_DIR(Group.MEMBER, Kind.TEXT, "${name}.etcd", "Path to the data directory."),
  WAL_DIR(Group.MEMBER, Kind.TEXT, "", "Directory for the write-ahead log, on a disk of its own."),
  SNAPSHOT_COUNT(
      Group.MEMBER, Kind.NUMBER, "10000", "Applied entries after which the log may be cut."),
  SNAPSHOT_CATCHUP_ENTRIES(
      Group.MEMBER, Kind.NUMBER, "5000", "Entries kept in the log for a slow follower."),
  HEARTBEAT_INTERVAL(
      Group.MEMBER, Kind.NUMBER, "100", "Milliseconds between heartbeats: the first timing epoch."),
  ELECTION_TIMEOUT(
      Group.MEMBER, Kind.NUMBER, "1000", "Election timeout in milliseconds: the first epoch."),
  LISTEN_PEER_URLS(
      Group.MEMBER, Kind.URLS, "http://localhost:2380", "URLs to listen on for peers."),
  LISTEN_CLIENT_URLS(
      Group.MEMBER, Kind.URLS, "http://localhost:2379", "URLs to listen on for clients."),
  LISTEN_CLIENT_HTTP_URLS(
      Group.MEMBER, Kind.URLS, "", "URLs for HTTP/1.1 only; takes it away from the client URLs."),
  QUOTA_BACKEND_BYTES(
      Group.MEMBER, Kind.NUMBER, "0", "Size that raises the NOSPACE alarm; 0 = 2 GiB, <0 = none."),
  MAX_TXN_OPS(Group.MEMBER, Kind.NUMBER, "128", "Operations permitted in one transaction."),
  MAX_REQUEST_BYTES(Group.MEMBER, Kind.NUMBER, "1572864", "Largest client request in bytes."),
  MAX_CONCURRENT_STREAMS(
      Group.MEMBER, Kind.NUMBER, "4294967295", "Streams that one client may hold open."),
  GRPC_KEEPALIVE_MIN_TIME(
      Group.MEMBER, Kind.DURATION, "5s", "How often a client may ping at most."),
  GRPC_KEEPALIVE_INTERVAL(
      Group.MEMBER, Kind.DURATION, "2h", "How often the server pings idle clients; 0 = never."),
  GRPC_KEEPALIVE_TIMEOUT(
      Group.MEMBER, Kind.DURATION, "20s", "How long to wait for the answer to such a ping."),

  INITIAL_ADVERTISE_PEER_URLS(
      Group.CLUSTERING, Kind.URLS, "http://localhost:2380", "This member's peer URLs for others."),
  INITIAL_CLUSTER(
      Group.CLUSTERING, Kind.TEXT, "", "Members to start with: name=url[,name=url...]."),
  INITIAL_CLUSTER_STATE(
      Group.CLUSTERING, Kind.TEXT, "new", "'new' to bootstrap, 'existing' to join."),
  INITIAL_CLUSTER_TOKEN(
      Group.CLUSTERING, Kind.TEXT, "etcd-cluster", "Keeps apart clusters with the same URLs."),
  ADVERTISE_CLIENT_URLS(
      Group.CLUSTERING, Kind.URLS, "http://localhost:2379", "This member's client URLs."),
  STRICT_RECONFIG_CHECK(
      Group.CLUSTERING, Kind.BOOLEAN, "true", "Refuse membership changes that risk quorum."),
  MAX_LEARNERS(Group.CLUSTERING, Kind.NUMBER, "1", "Learners allowed in the cluster."),
  FORCE_NEW_CLUSTER(
      Group.CLUSTERING,
      Kind.BOOLEAN,
      "false",
      "Once, on one survivor of a lost quorum: a cluster of one, same cluster ID (etcd's)."),

  WATCH_PROGRESS_NOTIFY_INTERVAL(
      Group.FEATURES, Kind.DURATION, "10m", "How often an idle watch hears of progress."),
  WARNING_APPLY_DURATION(
      Group.FEATURES, Kind.DURATION, "100ms", "A request that takes longer to apply is logged."),

  AUTO_COMPACTION_MODE(
      Group.FEATURES,
      Kind.TEXT,
      "periodic",
      "'periodic' keeps a time, 'revision' a number of them."),
  AUTO_COMPACTION_RETENTION(
      Group.FEATURES,
      Kind.TEXT,
      "0",
      "History that compaction keeps: 5m, or hours as a plain number; 0 = never compacts."),
  CORRUPT_CHECK_TIME(
      Group.FEATURES, Kind.DURATION, "0s", "How often the leader compares all data; 0 = never."),
  COMPACT_HASH_CHECK_TIME(
      Group.FEATURES, Kind.DURATION, "1m", "How often it compares what was compacted."),
  FEATURE_GATES(
      Group.FEATURES,
      Kind.TEXT,
      "",
      "InitialCorruptCheck=true,CompactHashCheck=true: off by default."),
  ENABLE_GRPC_GATEWAY(
      Group.FEATURES, Kind.BOOLEAN, "true", "Serve the API as JSON, too, below /v3/."),

  CORS(
      Group.SECURITY,
      Kind.TEXT,
      "*",
      "Origins whose pages may read answers over HTTP, with commas."),
  HOST_WHITELIST(
      Group.SECURITY, Kind.TEXT, "*", "Host names by which HTTP without TLS may ask, with commas."),
  CERT_FILE(
      Group.SECURITY, Kind.TEXT, "", "Certificate for clients, in PEM; makes https possible."),
  KEY_FILE(Group.SECURITY, Kind.TEXT, "", "Its key."),
  CLIENT_CERT_FILE(
      Group.SECURITY, Kind.TEXT, "", "Another certificate to call with; --cert-file if not set."),
  CLIENT_KEY_FILE(Group.SECURITY, Kind.TEXT, "", "Its key."),
  TRUSTED_CA_FILE(
      Group.SECURITY, Kind.TEXT, "", "CAs of clients' certificates; clients need one then."),
  CLIENT_CERT_AUTH(Group.SECURITY, Kind.BOOLEAN, "false", "Clients need a certificate."),
  CLIENT_CRL_FILE(Group.SECURITY, Kind.TEXT, "", "Revoked certificates of clients."),
  CLIENT_CERT_ALLOWED_HOSTNAME(
      Group.SECURITY, Kind.TEXT, "", "Names of which a client's certificate must have one."),
  PEER_CERT_FILE(Group.SECURITY, Kind.TEXT, "", "Certificate for peers, in PEM."),
  PEER_KEY_FILE(Group.SECURITY, Kind.TEXT, "", "Its key."),
  PEER_CLIENT_CERT_FILE(
      Group.SECURITY,
      Kind.TEXT,
      "",
      "Another one to call peers with; --peer-cert-file if not set."),
  PEER_CLIENT_KEY_FILE(Group.SECURITY, Kind.TEXT, "", "Its key."),
  PEER_TRUSTED_CA_FILE(
      Group.SECURITY, Kind.TEXT, "", "CAs of peers' certificates; peers need one then."),
  PEER_CLIENT_CERT_AUTH(Group.SECURITY, Kind.BOOLEAN, "false", "Peers need a certificate."),
  PEER_CRL_FILE(Group.SECURITY, Kind.TEXT, "", "Revoked certificates of peers."),
  PEER_CERT_ALLOWED_CN(
      Group.SECURITY, Kind.TEXT, "", "Common names of which a peer's certificate must have one."),
  PEER_CERT_ALLOWED_HOSTNAME(
      Group.SECURITY, Kind.TEXT, "", "Names of which a peer's certificate must have one."),
  AUTO_TLS(Group.SECURITY, Kind.BOOLEAN, "false", "Clients' https without a certificate given."),
  PEER_AUTO_TLS(
      Group.SECURITY, Kind.BOOLEAN, "false", "The same for peers, who check nobody then."),
  SELF_SIGNED_CERT_VALIDITY(
      Group.SECURITY, Kind.NUMBER, "1", "Years for which such a certificate is valid."),
  TLS_MIN_VERSION(Group.SECURITY, Kind.TEXT, "TLS1.2", "TLS1.2 or TLS1.3."),
  TLS_MAX_VERSION(Group.SECURITY, Kind.TEXT, "", "TLS1.2 or TLS1.3; the newest if not set."),
  CIPHER_SUITES(
      Group.SECURITY, Kind.TEXT, "", "Suites for TLS 1.2 by their IANA names, with commas."),

  AUTH_TOKEN(
      Group.SECURITY,
      Kind.TEXT,
      "simple",
      "What stands for a login: simple, or"
          + " jwt,sign-method=RS256,pub-key=FILE,priv-key=FILE,ttl=10m."),
  AUTH_TOKEN_TTL(
      Group.SECURITY,
      Kind.NUMBER,
      "300",
      "Seconds after which an unused simple token is forgotten."),
  BCRYPT_COST(
      Group.SECURITY, Kind.NUMBER, "10", "How slow it is to hash a password, from 4 to 31."),

  METRICS(Group.MONITORING, Kind.TEXT, "basic", "'extensive' adds gRPC latency histograms."),
  LISTEN_METRICS_URLS(
      Group.MONITORING, Kind.URLS, "", "More URLs that answer /metrics and /health."),
  LOG_LEVEL(Group.MONITORING, Kind.TEXT, "info", "debug, info, warn, error, panic or fatal."),
  LOG_FORMAT(Group.MONITORING, Kind.TEXT, "json", "json or console."),
  LOG_OUTPUTS(
      Group.MONITORING, Kind.TEXT, "default", "stderr, stdout, files; several with commas."),
  ENABLE_LOG_ROTATION(
      Group.MONITORING, Kind.BOOLEAN, "false", "Rotates the one file among the log outputs."),
  LOG_ROTATION_CONFIG_JSON(
      Group.MONITORING,
      Kind.TEXT,
      "{}",
      "maxsize (100 MiB), maxage (days) and maxbackups (0 = all), localtime, compress."),

  RECOVER_QUORUM(
      Group.COXSWAIN,
      Kind.BOOLEAN,
      "false",
      "Once, on one survivor of a lost quorum: a cluster of one under a new cluster ID."),
  TAKE_STAGED(
      Group.COXSWAIN,
      Kind.TEXT,
      "",
      "Starts from what restore --stage has left under this name, once; the data before are kept."),
  QUORUM_SURVIVORS(
      Group.COXSWAIN,
      Kind.TEXT,
      "",
      "The same for all members at once, who goes on alone from which cluster:"
          + " id=name[,id=name...]."),
  TEMPO(
      Group.COXSWAIN,
      Kind.TEXT,
      "observe",
      "auto: the leader tunes heartbeat and election timeout by what is measured. observe: it only"
          + " recommends."),
  TEMPO_PROFILE(
      Group.COXSWAIN,
      Kind.TEXT,
      "standard",
      "fast: timeouts of five round trips instead of ten, and a needless election a day is put up"
          + " with."),
  SNAPSHOT_BYTES_PER_SECOND(
      Group.COXSWAIN,
      Kind.NUMBER,
      "0",
      "How fast snapshots leave for members that are behind; 0 = no limit."),
  CONFIG_FILE(
      Group.COXSWAIN, Kind.TEXT, "", "YAML file; all other flags and variables are then ignored.");

  /// Heading in the help.
  enum Group {
    MEMBER,
    CLUSTERING,
    FEATURES,
    SECURITY,
    MONITORING,
    COXSWAIN
  }

  /// How a value is written.
  enum Kind {
    TEXT,
    BOOLEAN,
    NUMBER,
    /// As Go writes them, for example `1m30s`; whole nanoseconds in the file.
    DURATION,
    URLS
  }

  private static final Map<String, Flag> BY_KEY =
      Stream.of(values()).collect(Collectors.toUnmodifiableMap(Flag::key, Function.identity()));

  private final Group group;
  private final Kind kind;
  private final String defaultValue;
  private final String help;

  Flag(Group group, Kind kind, String defaultValue, String help) {
    this.group = group;
    this.kind = kind;
    this.defaultValue = defaultValue;
    this.help = help;
  }

  static Optional<Flag> byKey(String key) {
    return Optional.ofNullable(BY_KEY.get(key));
  }

  /// The name without dashes in front, as in the file.
  String key() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  String option() {
    return "--" + key();
  }

  String variable() {
    return "ETCD_" + name();
  }

  Group group() {
    return group;
  }

  Kind kind() {
    return kind;
  }

  String defaultValue() {
    return defaultValue;
  }

  String help() {
    return help;
  }

  /// Whether an empty value is none, as in etcd.
  boolean isDefaultWhenEmpty() {
    return switch (this) {
      case INITIAL_CLUSTER_STATE,
          AUTO_COMPACTION_RETENTION,
          METRICS,
          LOG_LEVEL,
          LOG_FORMAT,
          LOG_ROTATION_CONFIG_JSON ->
          true;
      default -> kind == Kind.URLS;
    };
  }
}
