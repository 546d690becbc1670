package io.coxswain.diagnosis;

/// The causes that a finding can report. The order matters: the most harmful come first, and causes
/// precede their effects.
public enum Cause {
  DAMAGED_BYTES(
      "DamagedBytes",
      "disable segmentation and checksum offload on both hosts (ethtool -K DEVICE tso off gso off"
          + " tx off), and check network cards, switches and memory"),
  SPACE_EXCEEDED(
      "SpaceExceeded",
      "increase the quota, the disk size or the memory limit; or delete keys, compact, and run"
          + " etcdctl alarm disarm"),
  ONE_WAY_PATH(
      "OneWayPath",
      "check firewall rules, NetworkPolicies, routes, DNS and certificates for the peer port"),
  SLOW_DISK(
      "SlowDisk", "use a faster or dedicated disk, or raise the member's I/O priority with ionice"),
  CPU_STARVED(
      "CpuStarved",
      "raise or remove the member's CPU limit, raise its CPU request, or move it to a host with"
          + " spare CPU"),
  LONG_PAUSES(
      "LongPauses",
      "check for VM pauses, live migrations and long garbage collections, and for swapping if there"
          + " is memory pressure"),
  PACKET_LOSS(
      "PacketLoss",
      "check the network path for full queues and errors, and prioritize peer traffic with tc"),
  NETWORK_SLOW("NetworkSlow", "move the members closer together if failover must be faster"),
  FLAPPING_MEMBER("FlappingMember", "check the member's host and network, or replace the member"),
  NETWORK_JITTER(
      "NetworkJitter",
      "check the network path for congestion, and prioritize peer traffic with tc"),
  OVERLOADED(
      "Overloaded", "send fewer or smaller concurrent requests, or give the members more CPU"),
  UNKNOWN_DELAY(
      "UnknownDelay",
      "check any proxy between the members, such as a service mesh sidecar, then both hosts and the"
          + " network path"),
  TIMING_TOO_TIGHT(
      "TimingTooTight", "set a longer election timeout, or enable automatic timeout tuning"),
  CLOCK_DIFFERENCE(
      "ClockDifference",
      "synchronize the hosts' clocks with NTP, because certificates, JWT tokens and the times in"
          + " logs depend on them");

  private final String label;
  private final String remedy;

  Cause(String label, String remedy) {
    this.label = label;
    this.remedy = remedy;
  }

  /// The name used in findings, conditions and metrics.
  public String label() {
    return label;
  }

  String remedy() {
    return remedy;
  }

  /// Whether a longer election timeout makes this cause harmless.
  boolean isMitigatedByLongerTimeout() {
    return switch (this) {
      case CPU_STARVED,
          LONG_PAUSES,
          PACKET_LOSS,
          NETWORK_SLOW,
          NETWORK_JITTER,
          UNKNOWN_DELAY,
          TIMING_TOO_TIGHT ->
          true;
      case DAMAGED_BYTES,
          SPACE_EXCEEDED,
          ONE_WAY_PATH,
          SLOW_DISK,
          FLAPPING_MEMBER,
          OVERLOADED,
          CLOCK_DIFFERENCE ->
          false;
    };
  }
}
