package io.coxswain.operator.storeclient;

import java.time.Duration;

/// The timeouts of the operator's requests to members.
///
/// The operator may be as far from a member as the members are from each other, and their election
/// timeout is several times that round trip. The timeouts therefore grow with an election timeout
/// above one second. A shorter election timeout does not reduce them, because a busy host can be
/// slow to respond even on a fast network.
///
/// @param query the timeout of a read-only request, which may need a new connection or a heartbeat
///     round of the leader
/// @param change the timeout of a request that waits for a quorum's fsync, and possibly for an
///     election
/// @param followerGrace how long to wait for other members once the leader has responded
public record MemberDeadlines(Duration query, Duration change, Duration followerGrace) {
  /// The timeouts inside Kubernetes, for an election timeout of up to one second.
  public static final MemberDeadlines IN_CLUSTER =
      new MemberDeadlines(Duration.ofSeconds(2), Duration.ofSeconds(10), Duration.ofMillis(500));

  /// The timeouts for a port forward from a user's machine.
  public static final MemberDeadlines PORT_FORWARD = uniform(Duration.ofSeconds(10));

  /// The keepalive timeout: twice the longest supported round trip. It is fixed because connections
  /// outlive changes of the election timeout.
  static final Duration PING = Duration.ofSeconds(10);

  private static final long USUAL_ELECTION_MILLIS = 1000;

  /// Caps the scaling at three times the longest supported round trip. Longer timeouts would only
  /// let an unresponsive member delay the reconcile.
  private static final long ELECTION_MILLIS_MAX = 15_000;

  /// Uses the same timeout for all kinds of request.
  public static MemberDeadlines uniform(Duration deadline) {
    return new MemberDeadlines(deadline, deadline, deadline);
  }

  /// Returns a copy of these deadlines, extended if the election timeout is longer than usual.
  ///
  /// @param electionMillis 0 if it is not known
  public MemberDeadlines forElectionTimeout(long electionMillis) {
    long more =
        Math.clamp(electionMillis, USUAL_ELECTION_MILLIS, ELECTION_MILLIS_MAX)
            - USUAL_ELECTION_MILLIS;
    return new MemberDeadlines(
        query.plusMillis(2 * more),
        change.plusMillis(2 * more),
        followerGrace.plusMillis(more / 2));
  }
}
