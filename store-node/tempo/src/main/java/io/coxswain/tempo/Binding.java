package io.coxswain.tempo;

/// The constraint that determined the election timeout. A shorter timeout requires relaxing it.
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
  /// The user configured fixed timeouts.
  FIXED("Fixed");

  private final String label;

  Binding(String label) {
    this.label = label;
  }

  /// The name used in the status and in metrics.
  public String label() {
    return label;
  }
}
