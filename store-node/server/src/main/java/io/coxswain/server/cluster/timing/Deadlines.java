package io.coxswain.server.cluster.timing;

import static com.google.common.collect.Comparators.max;
import static com.google.common.collect.Comparators.min;

import io.coxswain.api.telemetry.LinkTelemetry;
import io.coxswain.raft.RaftStatus;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// The timeouts with which a member waits for other members. Thread-safe.
///
/// Each timeout has a fixed part for queues, disks and pauses, which a short election timeout does
/// not reduce. The rest scales with the current election timeout and the measured round trips. Both
/// are needed. The election timeout can be too short for the network, for example after bootstrap
/// or on a voter that is excluded from tuning, and a newly started member has no measurements.
///
/// `DeadlinesRuleTest` rejects fixed durations elsewhere in peer communication.
public final class Deadlines {
  /// The longest supported round trip, as in etcd's tuning guide. Deadlines for a new connection assume it, because nothing is measured yet.
  public static final Duration ROUND_TRIP_MAX = Duration.ofSeconds(5);

  /// The round trips until a new connection's first response: one for TCP, up to two for TLS, and
  /// one each for HTTP/2 and the request.
  private static final int FIRST_RESPONSE_ROUND_TRIPS = 5;

  /// The timeout from dialling a member to its first response.
  public static final Duration FIRST_RESPONSE =
      ROUND_TRIP_MAX.multipliedBy(FIRST_RESPONSE_ROUND_TRIPS);

  /// A starting member repeats a request after this time, and still uses a late response to the earlier one.
  public static final Duration BOOTSTRAP_RETRY = Duration.ofSeconds(2);

  /// A member keeps the files of an interrupted snapshot transfer for this long, which covers a restart of either side.
  public static final Duration SNAPSHOT_RETENTION = Duration.ofMinutes(10);

  /// The lowest disk read rate that the timeouts assume.
  private static final long READ_BYTES_PER_SECOND_MIN = 10L << 20;

  /// The fixed part of a timeout, which covers queues and disks. etcd uses the same value.
  private static final Duration HOST = Duration.ofSeconds(5);

  /// etcd's default, which clients' requests and streams get even if the election timeout is shorter.
  public static final Duration DEFAULT_ELECTION = Duration.ofSeconds(1);

  private static final Duration CONNECT_MIN = ROUND_TRIP_MAX.plusSeconds(1);
  private static final Duration SNAPSHOT_IDLE_MIN = Duration.ofSeconds(30);
  private static final Duration SLOW_READ_MIN = Duration.ofMillis(500);
  private static final Duration REVOCATION_RETRY_MIN = Duration.ofSeconds(3);
  private static final Duration PROGRESS_MARGIN = Duration.ofMillis(500);
  private static final Duration LINGER_MIN = Duration.ofSeconds(1);

  /// The minimum timeout of the leader transfer at shutdown. Together with [#DRAIN_MIN], it keeps a
  /// shutdown on a LAN within the 1.5 s that tools which launch etcd allow.
  private static final Duration LEADER_TRANSFER_MIN = Duration.ofMillis(600);

  private static final Duration DRAIN_MIN = Duration.ofMillis(300);

  /// The round trips allowed for a client request. A request to a follower takes two, and may first
  /// have to wait for a round trip that is already in progress.
  private static final int REQUEST_ROUND_TRIPS = 3;

  private volatile Duration election;
  private volatile Map<Long, Duration> roundTrips = Map.of();

  /// The round-trip time to the leader or to a quorum, whichever is longer.
  private volatile Duration requestRoundTrip = Duration.ZERO;

  /// @param election the election timeout to assume until the replicated one is known
  public Deadlines(Duration election) {
    this.election = election;
  }

  public void setElectionTimeout(long electionNanos) {
    election = Duration.ofNanos(electionNanos);
  }

  /// Replaces the measured round trips.
  public void updateRoundTrips(RaftStatus status, List<LinkTelemetry> links) {
    roundTrips =
        links.stream()
            .collect(
                Collectors.toUnmodifiableMap(
                    LinkTelemetry::getMemberId,
                    link -> Duration.ofMillis(Math.round(link.getRoundTripMillis()))));
    Duration toQuorum =
        Duration.ofNanos(QuorumDistance.roundTripNanos(status.conf(), status.id(), links));
    requestRoundTrip = max(roundTrip(status.leader()), capRoundTrip(toQuorum));
  }

  /// The timeout of a client request. As in etcd, it is 5 s plus two election timeouts, unless the
  /// round-trip time requires more. Tuning never makes it shorter than on an etcd with defaults.
  public Duration requestTimeout() {
    return HOST.plus(
        max(max(election, DEFAULT_ELECTION), expectedRequestLatency()).multipliedBy(2));
  }

  /// A read index request counts as slow after this time. It is not abandoned.
  public Duration slowReadThreshold() {
    return SLOW_READ_MIN.plus(expectedRequestLatency());
  }

  /// The timeout of a request to one member. It allows for a new connection and for one heartbeat
  /// round by that member.
  public Duration peerCallTimeout(long member) {
    return max(HOST, election).plus(roundTrip(member).multipliedBy(FIRST_RESPONSE_ROUND_TRIPS));
  }

  /// The leader proposes the revocation of an expired lease again after this time.
  public Duration revocationRetryDelay() {
    return max(REVOCATION_RETRY_MIN, election).plus(expectedRequestLatency());
  }

  /// The health timeout. A link that delivers nothing for this long counts as broken. A member
  /// counts as sick if it makes no progress for this long while the others do.
  public Duration progressTimeout() {
    return max(max(election, expectedRequestLatency()), PROGRESS_MARGIN).plus(PROGRESS_MARGIN);
  }

  /// The timeout of a probe that fills several packets.
  ///
  /// @param smallRequestLatency how long the small requests have just taken on the same connection
  public Duration mtuProbeTimeout(Duration smallRequestLatency) {
    return progressTimeout().plus(smallRequestLatency).multipliedBy(2);
  }

  /// The timeout of the TCP handshake.
  public Duration connectTimeout() {
    return max(CONNECT_MIN, redialTimeout());
  }

  /// A connection is redialed when a response takes this much longer than the last round trip.
  /// Waiting half an election timeout leaves the other half for the new connection.
  public Duration redialTimeout() {
    return max(HOST, election.dividedBy(2));
  }

  /// A connection that is being closed may still deliver its last messages for this long.
  public Duration lingerTimeout(long member) {
    return LINGER_MIN.plus(roundTrip(member).multipliedBy(2));
  }

  /// A snapshot transfer is abandoned when it makes no progress for this long.
  public Duration snapshotIdleTimeout() {
    return max(SNAPSHOT_IDLE_MIN, election);
  }

  /// The timeout of the response to a snapshot's last chunk. It grows with the size, because the
  /// receiver first reads and verifies the whole snapshot.
  public Duration snapshotVerifyTimeout(long bytes) {
    return snapshotIdleTimeout().plusSeconds(bytes / READ_BYTES_PER_SECOND_MIN);
  }

  /// The timeout of a request for the hash of a member's data.
  ///
  /// @param localHashDuration how long this member took to compute the same hash
  public Duration hashTimeout(long member, Duration localHashDuration) {
    return peerCallTimeout(member).plus(localHashDuration.multipliedBy(4));
  }

  /// A stopping leader waits this long for its successor, which must catch up, win the election and send a heartbeat.
  public Duration shutdownTransferTimeout() {
    return LEADER_TRANSFER_MIN.plus(expectedRequestLatency());
  }

  /// How long a stopping member waits for in-flight requests.
  ///
  /// @param ownRemoval whether a client may be waiting here for the response to this member's
  ///     removal. The wait is longer then, because nothing depends on a quick exit.
  public Duration drainTimeout(boolean ownRemoval) {
    return ownRemoval ? HOST : DRAIN_MIN.plus(expectedRequestLatency());
  }

  private Duration expectedRequestLatency() {
    return requestRoundTrip.multipliedBy(REQUEST_ROUND_TRIPS);
  }

  private Duration roundTrip(long member) {
    return capRoundTrip(roundTrips.getOrDefault(member, Duration.ZERO));
  }

  /// Caps a measured round trip, because a longer one reflects a pause and not the network.
  private static Duration capRoundTrip(Duration roundTrip) {
    return min(roundTrip, ROUND_TRIP_MAX);
  }
}
