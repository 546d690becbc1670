package io.coxswain.diagnosis;

import static io.coxswain.diagnosis.Symptom.percent;
import static io.coxswain.tempo.TempoFormula.millis;

import io.coxswain.api.telemetry.DiskTelemetry;
import io.coxswain.api.telemetry.HostTelemetry;
import io.coxswain.api.telemetry.Peaks;
import io.coxswain.api.telemetry.SpaceAlarm;
import io.coxswain.api.telemetry.Telemetry;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Symptoms in what a member has measured of itself.
record MemberRules(long id, String name, Telemetry measured, boolean votes, Limits limits) {
  /// etcd's hardware guide.
  private static final double SYNC_MILLIS_RECOMMENDED = 10;

  private static final double THROTTLED_SHARE_MAX = 0.25;
  private static final double STEAL_SHARE_MAX = 0.2;
  private static final double PRESSURE_MAX = 0.5;
  private static final double PRESSURE_NOTABLE = 0.1;
  private static final double BACKLOG_MILLIS_MAX = 500;
  private static final double SHORT_MILLIS = 100;

  Stream<Symptom> symptoms() {
    return (votes
            ? Stream.of(space(), disk(), backlog(), processor(), contact())
            : Stream.of(space(), disk()))
        .flatMap(Optional::stream);
  }

  private Optional<Symptom> space() {
    SpaceAlarm alarm = measured.getSpaceAlarm();
    return !measured.hasSpaceAlarm()
        ? Optional.empty()
        : found(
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

  /// Heartbeats don't wait for a disk; votes and writes do.
  private Optional<Symptom> disk() {
    DiskTelemetry disk = measured.getDisk();
    double usual = beyondPauses(disk.getRecentMillis());
    double third = limits.electionMillis() / 3.0;
    double stall = Fitness.stallLimitMillis(limits.electionMillis());
    if (limits.exceeds(usual, third)) {
      return slowDisk(
          true,
          usual,
          "takes %s per fsync, but elections need less than %s"
              .formatted(millis(usual), millis(third)));
    }
    if (beyondPauses(disk.getStalls().getRecurringMillis()) > 0) {
      return slowDisk(
          true,
          disk.getStalls().getRecurringMillis(),
          "had %d fsyncs above %d ms in an hour, with a p99 of %s%s"
              .formatted(
                  disk.getStalls().getCount(),
                  Fitness.STALL_MILLIS,
                  millis(disk.getP99Millis()),
                  disk.getP99Millis() < SHORT_MILLIS
                      ? ", which suggests exhausted burst credits or a noisy neighbor"
                      : ""));
    }
    if (limits.exceeds(beyondPauses(disk.getUnsyncedMillis()), stall)) {
      return slowDisk(
          true,
          disk.getUnsyncedMillis(),
          "has not completed an fsync for %s; the threshold is %s"
              .formatted(millis(disk.getUnsyncedMillis()), millis(stall)));
    }
    // One slow minute is only worth a word if it may cost the lead.
    double slow = usual > Fitness.HABIT_MILLIS_MIN ? usual : disk.getP99Millis();
    return limits.exceeds(slow, SYNC_MILLIS_RECOMMENDED)
        ? slowDisk(
            false,
            slow,
            "takes %s per fsync (p99), but etcd recommends less than 10 ms".formatted(millis(slow)))
        : Optional.empty();
  }

  /// Whatever is timed across a pause takes as long as that: then 0.
  private double beyondPauses(double millis) {
    Peaks pauses = measured.getPauses();
    return millis
            > ClusterTelemetry.EXPLAINED_MARGIN
                * Math.max(pauses.getRecentMillis(), pauses.getRecurringMillis())
        ? millis
        : 0;
  }

  private Optional<Symptom> slowDisk(boolean harmful, double size, String what) {
    return found(
        Cause.SLOW_DISK,
        harmful,
        size,
        "the disk of " + name + " " + what + pressure("I/O", measured.getHost().getIoPressure()));
  }

  private Optional<Symptom> processor() {
    double pause = measured.getPauses().getRecurringMillis();
    double needed = limits.needed(0, pause);
    Optional<String> starved = starvation();
    if (starved.isPresent()) {
      return Optional.of(
          limits.lateness(
              Cause.CPU_STARVED,
              List.of(id),
              needed,
              name + starved.get() + (pause > 0 ? " and pauses for " + millis(pause) : "")));
    }
    return pause > SHORT_MILLIS
            && (limits.isNotable(needed) || limits.exceeds(pause, Fitness.HABIT_MILLIS_MIN))
        ? Optional.of(
            limits.lateness(
                Cause.LONG_PAUSES,
                List.of(id),
                needed,
                "%s repeatedly pauses for %s%s"
                    .formatted(
                        name,
                        millis(pause),
                        pressure("memory", measured.getHost().getMemoryPressure()))))
        : Optional.empty();
  }

  private Optional<String> starvation() {
    HostTelemetry host = measured.getHost();
    if (limits.exceeds(host.getThrottledShare(), THROTTLED_SHARE_MAX)) {
      return Optional.of(
          " is throttled in %s of its scheduling periods by a CPU limit of %dm"
              .formatted(
                  percent(host.getThrottledShare()), Math.round(1000 * host.getLimitCores())));
    }
    if (limits.exceeds(host.getStealShare(), STEAL_SHARE_MAX)) {
      return Optional.of(
          " loses %s of its host's CPU time to the hypervisor (steal time)"
              .formatted(percent(host.getStealShare())));
    }
    return limits.exceeds(host.getCpuPressure(), PRESSURE_MAX)
        ? Optional.of(" waits for CPU %s of the time".formatted(percent(host.getCpuPressure())))
        : Optional.empty();
  }

  private static String pressure(String resource, double share) {
    return share < PRESSURE_NOTABLE
        ? ""
        : " (it waits for %s %s of the time)".formatted(resource, percent(share));
  }

  private Optional<Symptom> backlog() {
    double wait = beyondPauses(measured.getQueues().getBacklog().getRecurringMillis());
    return limits.exceeds(wait, BACKLOG_MILLIS_MAX)
        ? found(
            Cause.OVERLOADED,
            true,
            wait,
            "work waits for %s in the queues of %s; the threshold is %s"
                .formatted(millis(wait), name, millis(BACKLOG_MILLIS_MAX)))
        : Optional.empty();
  }

  private Optional<Symptom> contact() {
    double delay = measured.getContactDelays().getRecurringMillis();
    double needed = (limits.heartbeatMillis() + delay) / 0.6;
    return limits.exceeds(needed, (double) limits.electionMillis())
        ? Optional.of(
            limits.lateness(
                Cause.TIMING_TOO_TIGHT,
                List.of(id),
                needed,
                "as the leader, %s repeatedly receives responses from a quorum %s late"
                    .formatted(name, millis(delay))))
        : Optional.empty();
  }

  private Optional<Symptom> found(Cause cause, boolean harmful, double size, String evidence) {
    return Optional.of(new Symptom(cause, List.of(id), harmful, size, evidence));
  }
}
