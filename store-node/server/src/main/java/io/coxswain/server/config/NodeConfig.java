package io.coxswain.server.config;

import io.coxswain.api.site.Site;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Everything a member was told at its start, checked. One record per concern.
///
/// @param name the member's name, unique in the cluster by convention only
/// @param dataDir the directory that holds log and state; one process at a time
/// @param walDir holds the log in its place; empty: there is none
/// @param site the default instance if the member has none
/// @param warnings lines that a person should see once
public record NodeConfig(
    String name,
    String dataDir,
    String walDir,
    Site site,
    Urls urls,
    Bootstrap bootstrap,
    Timing timing,
    Limits limits,
    Grpc grpc,
    Features features,
    Tls tls,
    Auth auth,
    Logging logging,
    List<String> warnings) {

  public NodeConfig {
    if (name.isBlank()) {
      throw new ConfigRefused("--name is empty; every member needs a name.");
    }
    warnings = List.copyOf(warnings);
  }

  /// Reads flags, `ETCD_*` variables and, if one is named, the configuration file.
  ///
  /// @throws ConfigRefused with the one line to print before exit code 1
  public static NodeConfig read(
      List<String> arguments, Map<String, String> environment, Machine machine) {
    return new ConfigParser(Settings.read(arguments, environment, machine), machine).toConfig();
  }

  /// This configuration with the initial members that discovery has found.
  public NodeConfig withInitialCluster(InitialCluster cluster) {
    Bootstrap found =
        new Bootstrap(
            cluster,
            bootstrap.state,
            bootstrap.token,
            bootstrap.recovery,
            bootstrap.survivors,
            bootstrap.stagedRestore,
            bootstrap.discovery);
    return new NodeConfig(
        name, dataDir, walDir, site, urls, found, timing, limits, grpc, features, tls, auth,
        logging, warnings);
  }

  /// Where the member listens and under which addresses others find it.
  ///
  /// @param listenClientHttp HTTP/1.1 only; empty = HTTP/1.1 is served beside gRPC on `listenClient`
  public record Urls(
      List<URI> listenPeer,
      List<URI> listenClient,
      List<URI> listenClientHttp,
      List<URI> listenMetrics,
      List<URI> advertisePeer,
      List<URI> advertiseClient) {
    public Urls {
      listenPeer = List.copyOf(listenPeer);
      listenClient = List.copyOf(listenClient);
      listenClientHttp = List.copyOf(listenClientHttp);
      listenMetrics = List.copyOf(listenMetrics);
      advertisePeer = List.copyOf(advertisePeer);
      advertiseClient = List.copyOf(advertiseClient);
    }
  }

  /// How the member comes to its first member list; of no meaning once it has data.
  ///
  /// @param recovery what to make of the data of a cluster that lost its quorum
  /// @param survivors the same, as all members are told it
  /// @param stagedRestore the name of one to start from; empty: none
  /// @param discovery if present, `cluster` holds only this member until the others are discovered
  public record Bootstrap(
      InitialCluster cluster,
      State state,
      String token,
      Recovery recovery,
      QuorumSurvivors survivors,
      String stagedRestore,
      Optional<DiscoverySettings> discovery) {

    /// etcd's `--initial-cluster-state`.
    public enum State {
      NEW,
      EXISTING
    }

    /// Whether this member goes on alone because the others are lost for good.
    public enum Recovery {
      /// It goes on with the others.
      NONE,
      /// etcd's `--force-new-cluster`: alone, under the same cluster ID, without what is not known to be
      /// committed.
      FORCE_NEW_CLUSTER,
      /// `--recover-quorum`: alone, under a new cluster ID, with everything on its disk.
      RECOVER_QUORUM
    }
  }

  /// The first timing epoch. Later ones are replicated entries.
  ///
  /// @param automatic whether this member tunes the timing while it leads
  /// @param fast whether by profile Fast
  public record Timing(int heartbeatMillis, int electionMillis, boolean automatic, boolean fast) {
    /// etcd's documented ceiling for the election timeout.
    static final int ELECTION_MILLIS_MAX = 50_000;

    /// etcd's documented proportion.
    static final int HEARTBEATS_PER_ELECTION_MIN = 5;

    public Timing {
      if (heartbeatMillis < 1) {
        throw new ConfigRefused(
            "--heartbeat-interval must be at least 1 ms, was %d.".formatted(heartbeatMillis));
      }
      if (electionMillis < (long) HEARTBEATS_PER_ELECTION_MIN * heartbeatMillis) {
        throw new ConfigRefused(
            "--election-timeout[%dms] should be at least as 5 times as --heartbeat-interval[%dms]"
                .formatted(electionMillis, heartbeatMillis));
      }
      if (electionMillis > ELECTION_MILLIS_MAX) {
        throw new ConfigRefused(
            "--election-timeout[%dms] is too long, and should be set less than 50000ms"
                .formatted(electionMillis));
      }
    }
  }

  /// Bounds that a user may move.
  ///
  /// @param quotaBytes logical size that raises NOSPACE; 0 = none
  /// @param snapshotBytesPerSecond how fast snapshots leave for members that are behind; 0 = no limit
  public record Limits(
      long snapshotCount,
      long snapshotCatchupEntries,
      long quotaBytes,
      int maxTxnOps,
      int maxRequestBytes,
      int maxLearners,
      boolean strictReconfigCheck,
      long snapshotBytesPerSecond) {
    /// Slower than this, a large state would never arrive before the log has moved on.
    static final long SNAPSHOT_BYTES_PER_SECOND_MIN = 1 << 20;

    /// etcd's default quota, 2 GiB.
    public static final long QUOTA_BYTES_DEFAULT = 2L << 30;

    public Limits {
      atLeast(Flag.SNAPSHOT_COUNT, snapshotCount, 1);
      atLeast(Flag.SNAPSHOT_CATCHUP_ENTRIES, snapshotCatchupEntries, 1);
      atLeast(Flag.MAX_TXN_OPS, maxTxnOps, 1);
      atLeast(Flag.MAX_REQUEST_BYTES, maxRequestBytes, 1);
      atLeast(Flag.MAX_LEARNERS, maxLearners, 0);
      if (snapshotBytesPerSecond != 0) {
        atLeast(
            Flag.SNAPSHOT_BYTES_PER_SECOND, snapshotBytesPerSecond, SNAPSHOT_BYTES_PER_SECOND_MIN);
      }
    }

    private static void atLeast(Flag flag, long value, long least) {
      if (value < least) {
        throw new ConfigRefused(
            "%s must be at least %d, was %d.".formatted(flag.option(), least, value));
      }
    }
  }

  /// Settings of the client port. A zero interval or timeout switches the server's own pings off.
  public record Grpc(
      long maxConcurrentStreams,
      Duration keepaliveMinTime,
      Duration keepaliveInterval,
      Duration keepaliveTimeout) {
    /// All that HTTP/2 can say, and etcd's default.
    static final long STREAMS_MAX = (1L << 32) - 1;

    public Grpc {
      if (maxConcurrentStreams < 1 || maxConcurrentStreams > STREAMS_MAX) {
        throw new ConfigRefused(
            "--max-concurrent-streams must be at most %d, or 0 for no limit, was %d."
                .formatted(STREAMS_MAX, maxConcurrentStreams));
      }
    }
  }

  /// The rest of what clients notice.
  ///
  /// @param json whether the API is served as JSON, too
  /// @param leaseCheckpoints whether a new leader goes by what was left of a lease
  /// @param redirectClients whether a sick member sends its clients to other members
  public record Features(
      Duration watchProgressNotifyInterval,
      Duration warningApplyDuration,
      boolean extensiveMetrics,
      boolean json,
      Checks checks,
      CompactionMode compaction,
      BrowserAccess browsers,
      boolean leaseCheckpoints,
      WarmUpMode warmUp,
      boolean redirectClients) {

    /// Whether a feature gate of etcd has an effect now.
    public boolean isOn(FeatureGate gate) {
      return switch (gate) {
        case INITIAL_CORRUPT_CHECK -> checks.initial;
        case COMPACT_HASH_CHECK -> checks.compacted;
        case LEASE_CHECKPOINT -> leaseCheckpoints;
        default -> false;
      };
    }
  }

  /// When members compare their data.
  ///
  /// @param initial before a member serves
  /// @param every what is there now, by the leader; zero = never
  /// @param compacted what was compacted, by the leader
  /// @param compactedEvery how often it looks for what was
  public record Checks(
      boolean initial, Duration every, boolean compacted, Duration compactedEvery) {
    public Checks {
      if (compactedEvery.isZero()) {
        throw new ConfigRefused("--compact-hash-check-time must be >0 (set to 0s)");
      }
    }
  }

  /// What connections are wrapped in, where a URL says https.
  public record Tls(TlsSettings clients, TlsSettings peers) {}

  /// How clients are known, once authentication is on.
  ///
  /// @param tokens what stands for a login
  /// @param bcryptCost rounds of a password's hash, as a power of 2
  /// @param byCertificate whether a client's certificate names its user
  public record Auth(TokenSettings tokens, int bcryptCost, boolean byCertificate) {}

  /// Where log lines go and which.
  ///
  /// @param outputs [#STDERR], [#STDOUT] or files to append to; each gets every line
  public record Logging(
      Level level, Format format, List<String> outputs, Optional<LogRotation> rotation) {
    public static final String STDERR = "stderr";
    public static final String STDOUT = "stdout";

    public Logging {
      outputs = List.copyOf(outputs);
    }

    /// To stderr alone.
    public static Logging of(Level level, Format format) {
      return new Logging(level, format, List.of(STDERR), Optional.empty());
    }

    /// Whether an output names a file.
    public static boolean isFile(String output) {
      return !output.equals(STDERR) && !output.equals(STDOUT);
    }

    /// etcd's level names.
    public enum Level {
      DEBUG,
      INFO,
      WARN,
      ERROR,
      PANIC,
      FATAL
    }

    /// How a line looks.
    public enum Format {
      JSON,
      CONSOLE
    }
  }
}
