package io.coxswain.cli.etcd.analysis;

import io.coxswain.client.report.Problem;
import java.util.List;
import java.util.Optional;

/// The causes of findings about etcd. Where Coxswain's own diagnosis has the same cause, the name
/// is the same, but the remedy is for etcd. Causes precede their effects.
enum Cause {
  CORRUPT_ALARM(
      "CorruptAlarm",
      "compare etcdctl endpoint hashkv --cluster, and replace the member whose hash differs. After"
          + " a switchover to Coxswain the alarm is intended: do not disarm it"),
  SPACE_EXCEEDED(
      "SpaceExceeded",
      "run etcdctl compact REVISION, etcdctl defrag on one member at a time, and etcdctl alarm"
          + " disarm. If most of the space stays in use, delete keys or raise"
          + " --quota-backend-bytes"),
  MEMBER_UNREACHABLE(
      "MemberUnreachable",
      "start the member if it is down, or remove it with etcdctl member remove; otherwise "
          + Texts.CHECK_NETWORK),
  MEMBER_CUT_OFF("MemberCutOff", Texts.CHECK_NETWORK),
  BROKEN_LINK("BrokenLink", Texts.CHECK_NETWORK),
  SLOW_DISK(
      "SlowDisk",
      "give etcd a faster or dedicated disk, or raise its I/O priority with ionice. Until then,"
          + " keep the leader on a member with a fast disk: etcdctl move-leader"),
  CPU_STARVED(
      "CpuStarved",
      "raise or remove the member's CPU limit, raise its CPU request, or move it to a host with"
          + " spare CPU"),
  LONG_PAUSES(
      "LongPauses", "check for swapping, and for backups or other tools that freeze the process"),
  FLAPPING_MEMBER(
      "FlappingMember",
      "check the member's log and host for crashes, OOM kills and failed liveness probes, then its"
          + " network and MTU"),
  MEMBER_RESTARTED(
      "MemberRestarted", "if the restart was not planned, look for its reason in the member's log"),
  NETWORK_SLOW(
      "NetworkSlow",
      "run ping between the hosts. If it is steady, move the members closer together or use"
          + " timeouts that fit; if it varies or loses packets, check the path for congestion"),
  DEFRAGMENTATION(
      "Defragmentation", "defragment one member at a time, the leader last, when the load is low"),
  OVERLOADED(
      "Overloaded",
      "send fewer concurrent requests, paginate large reads, or give the members more CPU. etcd's"
          + " log lists the slow requests"),
  UNKNOWN_DELAY(
      "UnknownDelay",
      "while it happens, run coxswain diagnose --endpoints URL on the member's host, where it also"
          + " reads CPU throttling and pressure"),
  NO_LEADER("NoLeader", "restore a majority of the members and the links between them"),
  TIMING_TOO_TIGHT("TimingTooTight", "use the recommended timeouts"),
  FREQUENT_ELECTIONS(
      "FrequentElections",
      "check for restarts and etcdctl move-leader, and run coxswain diagnose --endpoints URL while"
          + " it happens"),
  SPACE_LOW(
      "SpaceLow",
      "compact, then run etcdctl defrag on one member at a time. If most of the space stays in use,"
          + " delete keys or raise --quota-backend-bytes"),
  CLOCK_DIFFERENCE(
      "ClockDifference",
      "synchronize the hosts' clocks with NTP. Raft does not use them, but certificates and tokens"
          + " do"),
  TIMEOUTS_DIFFER("TimeoutsDiffer", "give all members the same timeouts");

  private final String label;
  private final String remedy;

  Cause(String label, String remedy) {
    this.label = label;
    this.remedy = remedy;
  }

  /// A cause with its evidence.
  ///
  /// @param culprit a member, a link as `a to b`, or empty for the whole cluster
  record Finding(Cause cause, String culprit, boolean harmful, String evidence) {
    /// Returns the first finding, unless it is absent or only the second is harmful.
    static Optional<Finding> worseOf(Optional<Finding> first, Optional<Finding> second) {
      return second.filter(one -> one.isWorseThanAll(first.stream().toList())).or(() -> first);
    }

    /// True if there are no others, or if this is harmful and they are only warnings.
    boolean isWorseThanAll(List<Finding> others) {
      return others.stream().allMatch(other -> harmful && !other.harmful);
    }

    Problem toProblem() {
      return new Problem(cause.label, culprit, harmful, null, evidence, "", cause.remedy);
    }
  }

  Finding of(String culprit, boolean harmful, String evidence) {
    return new Finding(this, culprit, harmful, evidence);
  }

  private static final class Texts {
    static final String CHECK_NETWORK =
        "check firewall rules, NetworkPolicies, routes, DNS, certificates and the MTU for the peer"
            + " port";
  }
}
