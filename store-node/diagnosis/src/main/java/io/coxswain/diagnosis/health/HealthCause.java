package io.coxswain.diagnosis.health;

import io.coxswain.api.telemetry.Finding;

/// The causes that a health finding can report: failed links and stalled replication. Each cause is
/// listed before those that it can lead to.
public enum HealthCause {
  WRONG_MTU(
      "WrongMtu",
      "the members keep using the link until it blocks entries",
      "lower the MTU of the pod network or the hosts' interfaces to that of the path, or allow ICMP"
          + " \"fragmentation needed\" and \"packet too big\"; measure it with ping -M do -s SIZE"),
  DISK_FULL(
      "DiskFull",
      "the member is not ready, and catches up by itself when it has space",
      "enlarge the member's volume, or delete other files from it"),
  SLOW_DISK(
      "SlowDisk", Texts.SICK, "check the member's volume and its host, or replace the member"),
  BROKEN_LINK(
      "BrokenLink",
      "leadership moves to an eligible voter that reaches both, if there is one",
      Texts.CHECK_NETWORK),
  MEMBER_CUT_OFF("MemberCutOff", Texts.SICK, Texts.CHECK_NETWORK),
  REPLICATION_STALLED(
      "ReplicationStalled",
      Texts.SICK,
      "wait if the member is catching up; otherwise check the MTU, bandwidth and packet loss of its"
          + " links"),
  APPLY_STALLED(
      "ApplyStalled",
      Texts.SICK,
      "wait if the member is catching up; otherwise check its logs, CPU and data disk"),
  MEMBER_UNREACHABLE(
      "MemberUnreachable",
      "the other members keep trying to connect",
      "start the member if it is down; otherwise " + Texts.CHECK_NETWORK),
  WRITES_STALLED(
      "WritesStalled",
      "writes wait until their timeout",
      "fix the other findings, and check the disks and links of all voters");

  private final String label;
  private final String action;
  private final String remedy;

  HealthCause(String label, String action, String remedy) {
    this.label = label;
    this.action = action;
    this.remedy = remedy;
  }

  /// The name in findings, conditions and metrics.
  public String label() {
    return label;
  }

  Finding toFinding(String culprit, String evidence) {
    return Finding.newBuilder()
        .setCause(label)
        .setCulprit(culprit)
        .setHarmful(true)
        .setEvidence(evidence)
        .setAction(action)
        .setRemedy(remedy)
        .build();
  }

  private static final class Texts {
    static final String SICK = "the member is not ready, and is ineligible to lead";
    static final String CHECK_NETWORK =
        "check firewall rules, NetworkPolicies, routes, DNS, certificates and the MTU for the peer"
            + " port";
  }
}
