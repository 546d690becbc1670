package io.coxswain.tempo;

/// The term of the formula that decided the election timeout: what one would have to improve to get
/// a faster one.
public enum Binding {
  /// Ten times the longest round trip, etcd's documented rule; five times in profile Fast.
  ROUND_TRIP("RoundTrip"),
  /// Five heartbeats, etcd's documented rule.
  HEARTBEAT("Heartbeat"),
  /// The leader pauses repeatedly, and waiting for it costs less than a leader change.
  LATENESS("Lateness"),
  /// The leader repeatedly gets no response from a quorum, which an election would not cure.
  CONTACT_GAP("ContactGap"),
  /// Running leaders were repeatedly replaced after a short loss of contact.
  FALSE_ELECTION("FalseElection"),
  /// The leader stalls repeatedly, and replacing it costs less than waiting.
  LEADER_STALL("LeaderStall"),
  /// The shortest timeout that is ever chosen.
  FLOOR("Floor"),
  /// A bound set by the user.
  BOUND("Bound"),
  /// The user's own numbers.
  FIXED("Fixed");

  private final String word;

  Binding(String word) {
    this.word = word;
  }

  /// As status and metrics spell it.
  public String word() {
    return word;
  }
}
