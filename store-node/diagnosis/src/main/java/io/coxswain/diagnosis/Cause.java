package io.coxswain.diagnosis;

/// The rows of the diagnosis, the most harmful first, and causes before their effects.
public enum Cause {
  DAMAGED_BYTES(
      "DamagedBytes",
      "turn off the offloading of segments and checksums on both hosts (ethtool -K DEVICE tso off"
          + " gso off tx off), and check cards, switches and memory"),
  SPACE_EXCEEDED(
      "SpaceExceeded",
      "raise the quota, the disk or the memory; or delete keys, compact, and run etcdctl alarm"
          + " disarm"),
  ONE_WAY_PATH(
      "OneWayPath",
      "look for a firewall rule, a NetworkPolicy, a route, a name or a certificate that is wrong"
          + " for the peer port"),
  SLOW_DISK("SlowDisk", "give it a faster disk or one of its own, or put it first with ionice"),
  CPU_STARVED(
      "CpuStarved",
      "raise or remove its CPU limit, raise its CPU request, or move it to a host with processors"
          + " to spare"),
  LONG_PAUSES(
      "LongPauses",
      "look for too little memory, for swapping, and for a virtual machine that is frozen or"
          + " moved"),
  PACKET_LOSS(
      "PacketLoss", "look for full queues and errors on that way; put the peer port first with tc"),
  NETWORK_SLOW("NetworkSlow", "bring the members closer together if fail-overs must be quicker"),
  FLAPPING_MEMBER("FlappingMember", "look at its host and its network, or replace it"),
  NETWORK_JITTER(
      "NetworkJitter", "look for congestion on that way; put the peer port first with tc"),
  OVERLOADED(
      "Overloaded", "send fewer or smaller requests at once, or give the members more processors"),
  TIMING_TOO_TIGHT("TimingTooTight", "choose a longer election timeout, or let it be tuned");

  private final String word;
  private final String remedy;

  Cause(String word, String remedy) {
    this.word = word;
    this.remedy = remedy;
  }

  /// As findings, conditions and metrics spell it.
  public String word() {
    return word;
  }

  String remedy() {
    return remedy;
  }

  /// Whether a longer election timeout makes it harmless.
  boolean isLateness() {
    return switch (this) {
      case CPU_STARVED, LONG_PAUSES, PACKET_LOSS, NETWORK_SLOW, NETWORK_JITTER, TIMING_TOO_TIGHT ->
          true;
      case DAMAGED_BYTES, SPACE_EXCEEDED, ONE_WAY_PATH, SLOW_DISK, FLAPPING_MEMBER, OVERLOADED ->
          false;
    };
  }
}
