package io.coxswain.operator.storeclient;

import java.time.Duration;

/// How long the operator waits for members.
///
/// The operator may be as far from a member as the members are from each other, and their election timeout is several times that round trip. So
/// the deadlines grow with an election timeout above one second. A shorter timeout does not reduce them, because a busy host needs the time.
///
/// @param query a request that changes nothing; it may need a new connection, or a heartbeat round of the leader
/// @param change a request that waits for a quorum's disks, perhaps through an election
/// @param afterTheLeader how much longer than the leader a member may take to respond
public record MemberDeadlines(Duration query, Duration change, Duration afterTheLeader) {
  /// For an election timeout of up to one second.
  public static final MemberDeadlines IN_CLUSTER =
      new MemberDeadlines(Duration.ofSeconds(2), Duration.ofSeconds(10), Duration.ofMillis(500));

  /// The same through a port forward from a user's machine.
  public static final MemberDeadlines PORT_FORWARD = all(Duration.ofSeconds(10));

  /// For the response to a keep-alive ping: twice the longest supported round trip. Connections outlive changes of the timing.
  static final Duration PING = Duration.ofSeconds(10);

  private static final long USUAL_ELECTION_MILLIS = 1000;

  /// Three times the longest supported round trip. A longer election timeout would only hold up a reconcile at a silent member.
  private static final long ELECTION_MILLIS_MAX = 15_000;

  /// The same deadline for everything.
  public static MemberDeadlines all(Duration deadline) {
    return new MemberDeadlines(deadline, deadline, deadline);
  }

  /// These deadlines for a cluster with this election timeout.
  ///
  /// @param electionMillis 0 if it is not known
  public MemberDeadlines following(long electionMillis) {
    long more =
        Math.clamp(electionMillis, USUAL_ELECTION_MILLIS, ELECTION_MILLIS_MAX)
            - USUAL_ELECTION_MILLIS;
    return new MemberDeadlines(
        query.plusMillis(2 * more),
        change.plusMillis(2 * more),
        afterTheLeader.plusMillis(more / 2));
  }
}
