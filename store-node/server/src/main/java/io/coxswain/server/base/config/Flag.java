package io.coxswain.server.base.config;

import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The supported flags. They have etcd's names, defaults and meanings (etcd
/// `server/embed/config.go`), except for Coxswain's own in the last group. `--x-y` is also
/// `ETCD_X_Y` in the environment and `x-y` in the configuration file.
enum Flag {
  NAME(Group.MEMBER, Kind.TEXT, "default", "Human-readable name for this member."),
  DATA_DIR(Group.MEMBER, Kind.TEXT, "${name}.etcd", "Path to the data directory."),
  WAL_DIR(
      Group.MEMBER, Kind.TEXT, "", "Path to a dedicated directory for the write-ahead log (WAL)."),
  SNAPSHOT_COUNT(
      Group.MEMBER,
      Kind.NUMBER,
      "10000",
      "Number of applied entries after which the Raft log may be truncated."),
  SNAPSHOT_CATCHUP_ENTRIES(
      Group.MEMBER,
      Kind.NUMBER,
      "5000",
      "Number of Raft log entries kept so that a slow follower can catch up."),
  HEARTBEAT_INTERVAL(
      Group.MEMBER,
      Kind.NUMBER,
      "100",
      "Heartbeat interval in milliseconds, unless tuning sets it."),
  ELECTION_TIMEOUT(
      Group.MEMBER,
      Kind.NUMBER,
      "1000",
      "Election timeout in milliseconds, unless tuning sets it."),
  LISTEN_PEER_URLS(
      Group.MEMBER, Kind.URLS, "http://localhost:2380", "URLs to listen on for peer traffic."),
  LISTEN_CLIENT_URLS(
      Group.MEMBER, Kind.URLS, "http://localhost:2379", "URLs to listen on for client traffic."),
  LISTEN_CLIENT_HTTP_URLS(
      Group.MEMBER,
      Kind.URLS,
      "",
      "URLs to listen on for HTTP/1.1 only. If set, the client URLs stop serving HTTP/1.1."),
  QUOTA_BACKEND_BYTES(
      Group.MEMBER,
      Kind.NUMBER,
      "0",
      "Storage quota in bytes; exceeding it raises the NOSPACE alarm. 0 means 2 GiB,"
          + " and a negative value disables the quota."),
  MAX_TXN_OPS(Group.MEMBER, Kind.NUMBER, "128", "Maximum number of operations in a transaction."),
  MAX_REQUEST_BYTES(
      Group.MEMBER, Kind.NUMBER, "1572864", "Maximum size of a client request in bytes."),
  MAX_CONCURRENT_STREAMS(
      Group.MEMBER,
      Kind.NUMBER,
      "4294967295",
      "Maximum number of concurrent streams per client connection."),
  GRPC_KEEPALIVE_MIN_TIME(
      Group.MEMBER,
      Kind.DURATION,
      "5s",
      "Minimum interval that a client must leave between keepalive pings."),
  GRPC_KEEPALIVE_INTERVAL(
      Group.MEMBER,
      Kind.DURATION,
      "2h",
      "Interval between keepalive pings to idle clients. 0 disables them."),
  GRPC_KEEPALIVE_TIMEOUT(
      Group.MEMBER, Kind.DURATION, "20s", "Time to wait for the response to a keepalive ping."),

  INITIAL_ADVERTISE_PEER_URLS(
      Group.CLUSTERING,
      Kind.URLS,
      "http://localhost:2380",
      "Peer URLs that this member advertises to the cluster."),
  INITIAL_CLUSTER(
      Group.CLUSTERING, Kind.TEXT, "", "Initial members for bootstrap: name=url[,name=url...]."),
  INITIAL_CLUSTER_STATE(
      Group.CLUSTERING, Kind.TEXT, "new", "'new' to bootstrap a cluster, 'existing' to join one."),
  INITIAL_CLUSTER_TOKEN(
      Group.CLUSTERING,
      Kind.TEXT,
      "etcd-cluster",
      "Token that distinguishes clusters with the same URLs during bootstrap."),
  ADVERTISE_CLIENT_URLS(
      Group.CLUSTERING,
      Kind.URLS,
      "http://localhost:2379",
      "Client URLs that this member advertises."),
  STRICT_RECONFIG_CHECK(
      Group.CLUSTERING, Kind.BOOLEAN, "true", "Reject membership changes that risk quorum loss."),
  MAX_LEARNERS(Group.CLUSTERING, Kind.NUMBER, "1", "Maximum number of learners in the cluster."),
  FORCE_NEW_CLUSTER(
      Group.CLUSTERING,
      Kind.BOOLEAN,
      "false",
      "Quorum recovery as in etcd: make this member a single-member cluster with the"
          + " same cluster ID. It raises the revision if writes may be lost. Use it once, on one"
          + " surviving member."),

  DISCOVERY_ENDPOINTS(
      Group.DISCOVERY,
      Kind.TEXT,
      "",
      "Endpoints of another cluster in which the initial members find each other. Replaces"
          + " --initial-cluster."),
  DISCOVERY_TOKEN(
      Group.DISCOVERY,
      Kind.TEXT,
      "",
      "Name of the new cluster there. Its size must be in /_etcd/registry/TOKEN/_config/size."),
  DISCOVERY_REQUEST_TIMEOUT(
      Group.DISCOVERY, Kind.DURATION, "5s", "Time after which a discovery request is retried."),
  DISCOVERY_DIAL_TIMEOUT(
      Group.DISCOVERY, Kind.DURATION, "2s", "Additional time for a request to connect."),
  DISCOVERY_INSECURE_TRANSPORT(
      Group.DISCOVERY,
      Kind.BOOLEAN,
      "true",
      "Use plaintext for endpoints without a scheme, unless a certificate file is set."),
  DISCOVERY_INSECURE_SKIP_TLS_VERIFY(
      Group.DISCOVERY, Kind.BOOLEAN, "false", "Accept any certificate from the endpoints."),
  DISCOVERY_CACERT(Group.DISCOVERY, Kind.TEXT, "", "CA bundle that verifies the endpoints."),
  DISCOVERY_CERT(Group.DISCOVERY, Kind.TEXT, "", "Client certificate for the endpoints."),
  DISCOVERY_KEY(Group.DISCOVERY, Kind.TEXT, "", "Private key for --discovery-cert."),
  DISCOVERY_USER(Group.DISCOVERY, Kind.TEXT, "", "User for the endpoints: name[:password]."),
  DISCOVERY_PASSWORD(Group.DISCOVERY, Kind.TEXT, "", "Password of --discovery-user."),
  DISCOVERY_SRV(
      Group.DISCOVERY,
      Kind.TEXT,
      "",
      "Full DNS domain whose SRV records _etcd-server-ssl._tcp and _etcd-server._tcp list the"
          + " members. Replaces --initial-cluster."),
  DISCOVERY_SRV_NAME(
      Group.DISCOVERY, Kind.TEXT, "", "Suffix of those records: _etcd-server-SUFFIX._tcp."),

  WATCH_PROGRESS_NOTIFY_INTERVAL(
      Group.FEATURES,
      Kind.DURATION,
      "10m",
      "Interval between progress notifications on an idle watch."),
  WARNING_APPLY_DURATION(
      Group.FEATURES,
      Kind.DURATION,
      "100ms",
      "Log a warning when applying a request takes longer than this."),

  AUTO_COMPACTION_MODE(
      Group.FEATURES,
      Kind.TEXT,
      "periodic",
      "'periodic' retains history by age, 'revision' by number of revisions."),
  AUTO_COMPACTION_RETENTION(
      Group.FEATURES,
      Kind.TEXT,
      "0",
      "History that auto-compaction retains: a duration such as 5m, or a number"
          + " (hours in periodic mode, revisions in revision mode). 0 disables"
          + " auto-compaction."),
  CORRUPT_CHECK_TIME(
      Group.FEATURES,
      Kind.DURATION,
      "0s",
      "Interval between the leader's corruption checks of all data. 0 disables them."),
  COMPACT_HASH_CHECK_TIME(
      Group.FEATURES,
      Kind.DURATION,
      "1m",
      "Interval between the leader's comparisons of compaction hashes."),
  FEATURE_GATES(
      Group.FEATURES,
      Kind.TEXT,
      "",
      "Comma-separated Name=true or Name=false. InitialCorruptCheck, CompactHashCheck"
          + " and LeaseCheckpoint are off by default."),
  ENABLE_GRPC_GATEWAY(
      Group.FEATURES,
      Kind.BOOLEAN,
      "true",
      "Also serve the API as JSON under /v3/ (gRPC gateway)."),

  CORS(
      Group.SECURITY,
      Kind.TEXT,
      "",
      "Comma-separated origins of the web pages that may send requests, or * for all."),
  HOST_WHITELIST(
      Group.SECURITY,
      Kind.TEXT,
      "*",
      "Comma-separated host names accepted in HTTP requests without TLS."),
  CERT_FILE(Group.SECURITY, Kind.TEXT, "", "Server certificate (PEM) for https client URLs."),
  KEY_FILE(Group.SECURITY, Kind.TEXT, "", "Private key for --cert-file."),
  CLIENT_CERT_FILE(
      Group.SECURITY,
      Kind.TEXT,
      "",
      "Certificate that this member presents as a client. Defaults to --cert-file."),
  CLIENT_KEY_FILE(Group.SECURITY, Kind.TEXT, "", "Private key for --client-cert-file."),
  TRUSTED_CA_FILE(
      Group.SECURITY,
      Kind.TEXT,
      "",
      "CA bundle that verifies client certificates. If set, clients must present a"
          + " certificate (mTLS)."),
  CLIENT_CERT_AUTH(
      Group.SECURITY, Kind.BOOLEAN, "false", "Require clients to present a certificate (mTLS)."),
  CLIENT_CRL_FILE(
      Group.SECURITY,
      Kind.TEXT,
      "",
      "Certificate revocation lists (CRLs) for client certificates."),
  CLIENT_CERT_ALLOWED_CN(
      Group.SECURITY,
      Kind.TEXT,
      "",
      "Allowed common names (CN); a client certificate must have one of them."),
  CLIENT_CERT_ALLOWED_HOSTNAME(
      Group.SECURITY,
      Kind.TEXT,
      "",
      "Allowed host names; a client certificate must match one of them."),
  PEER_CERT_FILE(Group.SECURITY, Kind.TEXT, "", "Certificate (PEM) for peer connections."),
  PEER_KEY_FILE(Group.SECURITY, Kind.TEXT, "", "Private key for --peer-cert-file."),
  PEER_CLIENT_CERT_FILE(
      Group.SECURITY,
      Kind.TEXT,
      "",
      "Certificate for outgoing peer connections. Defaults to --peer-cert-file."),
  PEER_CLIENT_KEY_FILE(Group.SECURITY, Kind.TEXT, "", "Private key for --peer-client-cert-file."),
  PEER_TRUSTED_CA_FILE(
      Group.SECURITY,
      Kind.TEXT,
      "",
      "CA bundle that verifies peer certificates. If set, peers must present a"
          + " certificate (mTLS)."),
  PEER_CLIENT_CERT_AUTH(
      Group.SECURITY, Kind.BOOLEAN, "false", "Require peers to present a certificate (mTLS)."),
  PEER_CRL_FILE(
      Group.SECURITY, Kind.TEXT, "", "Certificate revocation lists (CRLs) for peer certificates."),
  PEER_CERT_ALLOWED_CN(
      Group.SECURITY,
      Kind.TEXT,
      "",
      "Allowed common names (CN); a peer certificate must have one of them."),
  PEER_CERT_ALLOWED_HOSTNAME(
      Group.SECURITY,
      Kind.TEXT,
      "",
      "Allowed host names; a peer certificate must match one of them."),
  PEER_SKIP_CLIENT_SAN_VERIFICATION(
      Group.SECURITY,
      Kind.BOOLEAN,
      "false",
      "Accept every certificate of the peer CA, even if it names no member's host."),
  AUTO_TLS(
      Group.SECURITY,
      Kind.BOOLEAN,
      "false",
      "Generate a self-signed certificate for https client URLs."),
  PEER_AUTO_TLS(
      Group.SECURITY,
      Kind.BOOLEAN,
      "false",
      "Generate a self-signed certificate for https peer URLs. Peers then do not"
          + " verify each other."),
  SELF_SIGNED_CERT_VALIDITY(
      Group.SECURITY, Kind.NUMBER, "1", "Validity of generated self-signed certificates in years."),
  TLS_MIN_VERSION(Group.SECURITY, Kind.TEXT, "TLS1.2", "Minimum TLS version: TLS1.2 or TLS1.3."),
  TLS_MAX_VERSION(
      Group.SECURITY,
      Kind.TEXT,
      "",
      "Maximum TLS version: TLS1.2 or TLS1.3. Defaults to the newest."),
  CIPHER_SUITES(
      Group.SECURITY,
      Kind.TEXT,
      "",
      "Comma-separated IANA names of the cipher suites allowed for TLS 1.2."),

  AUTH_TOKEN(
      Group.SECURITY,
      Kind.TEXT,
      "simple",
      "Type of authentication token: simple, or"
          + " jwt,sign-method=RS256,pub-key=FILE,priv-key=FILE,ttl=10m."),
  AUTH_TOKEN_TTL(
      Group.SECURITY, Kind.NUMBER, "300", "Seconds after which an unused simple token expires."),
  BCRYPT_COST(
      Group.SECURITY, Kind.NUMBER, "10", "The bcrypt cost for hashing passwords, from 4 to 31."),
  REQUIRE_AUTH(
      Group.SECURITY,
      Kind.BOOLEAN,
      "false",
      "While authentication is off, serve only clients whose certificate has the common name"
          + " root, until root enables or disables authentication."),

  METRICS(
      Group.MONITORING,
      Kind.TEXT,
      "basic",
      "Level of detail: 'basic', or 'extensive' to add gRPC latency histograms."),
  LISTEN_METRICS_URLS(
      Group.MONITORING, Kind.URLS, "", "Additional URLs that serve /metrics and /health."),
  LOG_LEVEL(
      Group.MONITORING, Kind.TEXT, "info", "Log level: debug, info, warn, error, panic or fatal."),
  LOG_FORMAT(Group.MONITORING, Kind.TEXT, "json", "Log format: json or console."),
  LOG_OUTPUTS(
      Group.MONITORING,
      Kind.TEXT,
      "default",
      "Comma-separated log destinations: stderr, stdout or file paths."),
  ENABLE_LOG_ROTATION(
      Group.MONITORING,
      Kind.BOOLEAN,
      "false",
      "Rotate the log file. --log-outputs must contain exactly one file."),
  LOG_ROTATION_CONFIG_JSON(
      Group.MONITORING,
      Kind.TEXT,
      "{}",
      "Log rotation settings as JSON: maxsize (MiB, default 100), maxage (days),"
          + " maxbackups (0 keeps all), localtime and compress."),

  RECOVER_QUORUM(
      Group.COXSWAIN,
      Kind.BOOLEAN,
      "false",
      "Quorum recovery: make this member a single-member cluster with a new cluster"
          + " ID and a higher revision. Use it once, on one surviving member."),
  TAKE_STAGED(
      Group.COXSWAIN,
      Kind.TEXT,
      "",
      "Start from the data that restore --stage prepared under this name. It takes"
          + " effect once, and the previous data is kept."),
  QUORUM_SURVIVORS(
      Group.COXSWAIN,
      Kind.TEXT,
      "",
      "Form of --recover-quorum that can be set on all members at once. Each pair is"
          + " the ID of a cluster that lost its quorum and the member to recover it from:"
          + " id=name[,id=name...]."),
  TEMPO(
      Group.COXSWAIN,
      Kind.TEXT,
      "observe",
      "Timeout tuning. 'auto': the leader adjusts the heartbeat interval and election"
          + " timeout from measurements. 'observe': it only recommends values."),
  TEMPO_PROFILE(
      Group.COXSWAIN,
      Kind.TEXT,
      "standard",
      "Timeout tuning profile: 'standard' or 'fast'. 'fast' allows election timeouts"
          + " of five round trips instead of ten and changes the leader for a smaller gain."),
  SITE(
      Group.COXSWAIN,
      Kind.TEXT,
      "",
      "Name of the site (data centre or region) of this member. If the voters are in several sites,"
          + " the leader moves to the one with the lowest write latency. Requires peer TLS."),
  SITE_ROLE(
      Group.COXSWAIN,
      Kind.TEXT,
      "full",
      "Role of this member in a cluster with sites: 'full', 'preferred' (leads while it is"
          + " healthy) or 'tie-breaker' (votes and stores all data, but serves no clients)."),
  CLIENT_CERT_OPTIONAL(
      Group.COXSWAIN,
      Kind.BOOLEAN,
      "false",
      "While authentication is enabled, also admit clients without a certificate. They must log in"
          + " with a password."),
  REDIRECT_CLIENTS(
      Group.COXSWAIN,
      Kind.BOOLEAN,
      "true",
      "While this member is sick, reject requests, end streams and close connections so that"
          + " clients use other members."),
  WARM_UP(
      Group.COXSWAIN,
      Kind.TEXT,
      "idle",
      "JIT warm-up after the start. 'idle': use idle CPU for up to a minute. 'off': none."
          + " 'training': do not yield to other work; for recording an AOT cache."),
  SNAPSHOT_BYTES_PER_SECOND(
      Group.COXSWAIN,
      Kind.NUMBER,
      "0",
      "Rate limit for snapshots sent to lagging members. 0 means no limit."),
  CONFIG_FILE(
      Group.COXSWAIN,
      Kind.TEXT,
      "",
      "Path to a YAML configuration file. If set, all other flags and environment"
          + " variables are ignored.");

  /// The section of the `--help` output that lists a flag.
  enum Group {
    MEMBER,
    CLUSTERING,
    DISCOVERY,
    FEATURES,
    SECURITY,
    MONITORING,
    COXSWAIN
  }

  /// The type of a flag's value.
  enum Kind {
    TEXT,
    BOOLEAN,
    NUMBER,
    /// A Go duration such as `1m30s`. The configuration file also accepts integer nanoseconds.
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

  /// The flag's name without leading dashes, as written in the configuration file.
  String key() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  String option() {
    return "--" + key();
  }

  String variable() {
    return (this == REQUIRE_AUTH ? "COXSWAIN_" : "ETCD_") + name();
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

  /// Whether an empty value selects the default, as in etcd.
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
