package io.coxswain.diagnosis;

import static io.coxswain.tempo.TempoFormula.formatMillis;

import io.coxswain.api.telemetry.DiskTelemetry;
import io.coxswain.api.telemetry.Peaks;
import io.coxswain.api.telemetry.SpaceAlarm;
import io.coxswain.api.telemetry.Telemetry;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Detects symptoms in a member's own measurements.
final class MemberRules {
  /// The p99 fsync latency that etcd's hardware guide recommends.
  private static final double SYNC_MILLIS_RECOMMENDED = 10;

  private static final double BACKLOG_MILLIS_MAX = 500;
  private static final double SHORT_MILLIS = 100;

  /// The maximum age of a queue backlog that is blamed on a CPU shortage. For an older backlog,
  /// overload cannot be ruled out, because only the current number of waiting writes is known.
  private static final long BACKLOG_AGE_MILLIS_MAX = 5000;

  private final ClusterTelemetry cluster;
  private final long id;
  private final String name;
  private final Telemetry measured;
  private final HostEvidence host;
  private final Thresholds limits;

  MemberRules(ClusterTelemetry cluster, long id, Thresholds limits) {
    this.cluster = cluster;
    this.id = id;
    this.name = cluster.name(id);
    this.measured = cluster.telemetryOf(id);
    this.host = new HostEvidence(measured, limits);
    this.limits = limits;
  }

  Stream<Symptom> symptoms() {
    return (cluster.voters().contains(id)
            ? Stream.of(
                checkSpace(),
                checkDisk(),
                checkBacklog(),
                checkCpu(),
                checkPauses(),
                checkQuorumDelay())
            : Stream.of(checkSpace(), checkDisk()))
        .flatMap(Optional::stream);
  }

  private Optional<Symptom> checkSpace() {
    SpaceAlarm alarm = measured.getSpaceAlarm();
    return !measured.hasSpaceAlarm()
        ? Optional.empty()
        : newSymptom(
            Cause.SPACE_EXCEEDED,
            true,
            0,
            "%s has raised NOSPACE, with %d MiB of data, a quota of %d MiB and %d MiB free on its disk"
                .formatted(
                    name,
                    alarm.getUsedBytes() >> 20,
                    alarm.getQuotaBytes() >> 20,
                    alarm.getDiskFreeBytes() >> 20));
  }

  /// Detects a slow disk, which delays votes and writes but not heartbeats.
  private Optional<Symptom> checkDisk() {
    DiskTelemetry disk = measured.getDisk();
    double floor = host.unexplainedFsyncMinMillis();
    double usual =
        Math.max(
            host.unexplainedFsyncP99Millis(),
            floor > LeaderEligibility.RECURRING_DELAY_MILLIS_MIN ? floor : 0);
    double third = limits.electionMillis() / 3.0;
    double stall = LeaderEligibility.stallLimitMillis(limits.electionMillis());
    if (limits.exceeds(usual, third)) {
      return slowDiskSymptom(
          true,
          usual,
          "takes %s per fsync, but elections need less than %s"
              .formatted(formatMillis(usual), formatMillis(third)));
    }
    if (host.limitToPeriodOf(disk.getStalls(), measured)
            .zeroIfExplainedByHost(disk.getStalls().getRecurringMillis())
        > 0) {
      return slowDiskSymptom(
          true,
          disk.getStalls().getRecurringMillis(),
          "had %d fsyncs above %d ms in an hour, with a p99 of %s%s"
              .formatted(
                  disk.getStalls().getCount(),
                  LeaderEligibility.STALL_MILLIS,
                  formatMillis(disk.getP99Millis()),
                  disk.getP99Millis() < SHORT_MILLIS
                      ? ", which suggests exhausted burst credits or a noisy neighbor"
                      : ""));
    }
    if (limits.exceeds(host.zeroIfExplainedByHost(disk.getUnsyncedMillis()), stall)) {
      return slowDiskSymptom(
          true,
          disk.getUnsyncedMillis(),
          "has not completed an fsync for %s; the threshold is %s"
              .formatted(formatMillis(disk.getUnsyncedMillis()), formatMillis(stall)));
    }
    double slow =
        usual > LeaderEligibility.RECURRING_DELAY_MILLIS_MIN ? usual : sustainedFsyncMillis();
    return limits.exceeds(slow, SYNC_MILLIS_RECOMMENDED)
        ? slowDiskSymptom(
            false,
            slow,
            "takes %s per fsync, but etcd recommends a p99 below 10 ms"
                .formatted(formatMillis(slow)))
        : Optional.empty();
  }

  /// Returns the lower of the last hour's and the last minute's p99 fsync latency, or 0 if pauses
  /// or CPU waits explain it. An idle member's median is used instead, because its p99 may come
  /// from a past CPU shortage.
  private double sustainedFsyncMillis() {
    DiskTelemetry disk = measured.getDisk();
    if (cluster.isStartingOrCatchingUp(id)) {
      return 0;
    }
    if (disk.getRecentMillis() == 0) {
      return host.zeroIfExplainedByHost(disk.getSettledMedianMillis());
    }
    return host.zeroIfExplainedByHost(
        Math.min(disk.getP99Millis(), host.unexplainedFsyncP99Millis()));
  }

  private Optional<Symptom> slowDiskSymptom(boolean harmful, double magnitude, String evidence) {
    return newSymptom(
        Cause.SLOW_DISK,
        harmful,
        magnitude,
        "the disk of "
            + name
            + " "
            + evidence
            + PressureRemarks.describeIoPressure(host.measured().getHost()));
  }

  private Optional<Symptom> checkCpu() {
    double pause = host.cpuPauseMillis();
    return host.cpuShortage()
        .evidence()
        .map(shortage ->
            limits
                .delaySymptom(
                    Cause.CPU_STARVED,
                    List.of(id),
                    limits.requiredTimeoutMillis(0, pause),
                    name + shortage + (pause > 0 ? " and pauses for " + formatMillis(pause) : ""))
                .withMagnitude(host.cpuShortage().starvedTimeFraction()));
  }

  private Optional<Symptom> checkPauses() {
    double pause = measured.getPauses().getRecurringMillis();
    double needed = limits.requiredTimeoutMillis(0, pause);
    boolean notable =
        limits.isWorthReporting(needed)
            || limits.exceeds(pause, LeaderEligibility.RECURRING_DELAY_MILLIS_MIN);
    return pause > SHORT_MILLIS && notable && !host.arePausesDueToCpuShortage()
        ? Optional.of(
            limits.delaySymptom(
                Cause.LONG_PAUSES,
                List.of(id),
                needed,
                "%s repeatedly pauses for %s%s"
                    .formatted(
                        name,
                        formatMillis(pause),
                        PressureRemarks.describeMemoryPressure(host.measured().getHost()))))
        : Optional.empty();
  }

  /// Detects long waits in the member's queues. A member that is short of CPU falls behind under
  /// any load, so it is reported as overloaded only if many writes are waiting.
  private Optional<Symptom> checkBacklog() {
    Peaks backlog = measured.getQueues().getBacklog();
    double wait = cluster.recurringPeakMillis(backlog, id);
    if (wait <= host.limitToPeriodOf(backlog, measured).maxDelayFromPauseMillis()
        || !limits.exceeds(wait, BACKLOG_MILLIS_MAX)) {
      return Optional.empty();
    }
    String evidence =
        "work waits for %s in the queues of %s; the threshold is %s"
            .formatted(formatMillis(wait), name, formatMillis(BACKLOG_MILLIS_MAX));
    Optional<String> shortage = host.cpuShortage().evidence();
    if (shortage.isEmpty()
        || cluster.members().values().stream()
            .anyMatch(member -> member.getQueues().getWrites() >= Findings.MANY_WRITES)) {
      return newSymptom(Cause.OVERLOADED, true, wait, evidence);
    }
    return backlog.getNewestAgeMillis() < BACKLOG_AGE_MILLIS_MAX
        ? newSymptom(Cause.CPU_STARVED, true, wait, name + shortage.get() + ", and " + evidence)
        : Optional.empty();
  }

  private Optional<Symptom> checkQuorumDelay() {
    long[] voters = cluster.voters().stream().mapToLong(Long::longValue).toArray();
    double delay = cluster.recurringPeakMillis(measured.getContactDelays(), voters);
    double ofCpu =
        Arrays.stream(voters)
            .mapToObj(voter -> new HostEvidence(cluster.telemetryOf(voter), limits))
            .filter(other -> other.cpuShortage().isPresent())
            .mapToDouble(other ->
                other.limitToPeriodOf(measured.getContactDelays(), measured).maxHostDelayMillis())
            .sum();
    double needed = limits.requiredTimeoutForQuorumGapMillis(delay);
    return delay > ofCpu && limits.exceeds(needed, (double) limits.electionMillis())
        ? Optional.of(
            limits.delaySymptom(
                Cause.TIMING_TOO_TIGHT,
                List.of(id),
                needed,
                "as the leader, %s repeatedly receives responses from a quorum %s late"
                    .formatted(name, formatMillis(delay))))
        : Optional.empty();
  }

  private Optional<Symptom> newSymptom(
      Cause cause, boolean harmful, double magnitude, String evidence) {
    return Optional.of(new Symptom(cause, List.of(id), harmful, magnitude, evidence));
  }
}
