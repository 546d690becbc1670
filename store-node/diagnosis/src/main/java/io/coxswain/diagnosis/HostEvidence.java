package io.coxswain.diagnosis;

import static io.coxswain.diagnosis.Symptom.percent;
import static io.coxswain.tempo.TempoFormula.millis;

import io.coxswain.api.telemetry.HostTelemetry;
import io.coxswain.api.telemetry.Peaks;
import io.coxswain.api.telemetry.Telemetry;
import java.util.Optional;

/// What a member's host does to it: whether it is short of CPU, and how much of a measured delay the host can account for.
record HostEvidence(Telemetry measured, Limits limits) {
  /// A delay this little above a pause or a retransmission is attributed to that.
  static final double EXPLAINED_MARGIN = 1.25;

  private static final double THROTTLED_SHARE_MAX = 0.25;
  private static final double STEAL_SHARE_MAX = 0.2;
  private static final double PRESSURE_MAX = 0.5;
  private static final double PRESSURE_NOTABLE = 0.1;
  private static final double RUN_QUEUE_SHARE_MAX = 0.25;

  /// Below this, the pressure of the host is that of other processes.
  private static final double RUN_QUEUE_SHARE_NOTABLE = 0.05;

  private static final double RUNNING_SHARE_MIN = 0.1;
  private static final double WAIT_MILLIS_MAX = 100;

  /// Shorter waits for a CPU are not recorded.
  private static final double WAIT_MILLIS_MIN = 20;

  /// An fsync, an echo or a garbage collection wakes several threads in turn, and each of them waits for a CPU.
  private static final double WAITS_IN_A_ROW = 3;

  /// The evidence of a CPU shortage, as the rest of a sentence that starts with the member's name.
  Optional<String> cpuShortage() {
    HostTelemetry host = measured.getHost();
    if (isThrottled()) {
      return Optional.of(
          " is throttled in %s of its scheduling periods by a CPU limit of %dm"
              .formatted(
                  percent(host.getThrottledShare()), Math.round(1000 * host.getLimitCores())));
    }
    if (isStolenFrom()) {
      return Optional.of(
          " loses %s of its host's CPU time to the hypervisor (steal time)"
              .formatted(percent(host.getStealShare())));
    }
    if (limits.exceeds(host.getCpuPressure(), PRESSURE_MAX)) {
      return Optional.of(" waits for CPU %s of the time".formatted(percent(host.getCpuPressure())));
    }
    boolean crowded = limits.exceeds(host.getHostCpuPressure(), PRESSURE_MAX);
    String onHost =
        crowded ? " on a host with a CPU pressure of " + percent(host.getHostCpuPressure()) : "";
    if (!measured.hasCpuWaits()) {
      return crowded ? Optional.of(" runs" + onHost) : Optional.empty();
    }
    if (limits.exceeds(
        host.getRunQueueShare(), crowded ? RUN_QUEUE_SHARE_NOTABLE : RUN_QUEUE_SHARE_MAX)) {
      return Optional.of(
          " waits for CPU %s of the time%s".formatted(percent(host.getRunQueueShare()), onHost));
    }
    double wait = measured.getCpuWaits().getRecurringMillis();
    return limits.exceeds(wait, WAIT_MILLIS_MAX)
        ? Optional.of(" repeatedly waits %s for CPU%s".formatted(millis(wait), onHost))
        : Optional.empty();
  }

  boolean isShortOfCpu() {
    return cpuShortage().isPresent();
  }

  /// Whether the recurring pauses are waits for a CPU. A process that is frozen or swapped out is not on a run queue, however busy its host
  /// is. Throttling and steal time do not reliably show on the run queue either.
  boolean cpuExplainsPauses() {
    double wait = Math.max(WAIT_MILLIS_MIN, longest(measured.getCpuWaits()));
    if (!measured.hasCpuWaits() || isThrottled() || isStolenFrom()) {
      return isShortOfCpu();
    }
    return measured.getCpuWaits().getCount() > 0
        && measured.getPauses().getRecurringMillis() <= waitsInARow() * wait;
  }

  /// The recurring pause that the CPU shortage causes.
  double cpuPauseMillis() {
    return (cpuExplainsPauses() ? measured.getPauses() : measured.getCpuWaits())
        .getRecurringMillis();
  }

  /// The longest delay that one pause of the member explains.
  double pauseMillis() {
    return EXPLAINED_MARGIN * longest(measured.getPauses());
  }

  /// The longest delay of work inside the member that its pauses and its waits for a CPU explain.
  double delayMillis() {
    double waits = isShortOfCpu() ? waitsInARow() * Math.max(WAIT_MILLIS_MIN, cpuPauseMillis()) : 0;
    return Math.max(pauseMillis(), waits);
  }

  /// The duration, or 0 if the host explains it.
  double beyondHost(double millis) {
    return millis > delayMillis() ? millis : 0;
  }

  /// A remark to append to the evidence, or nothing.
  String ioPressure() {
    HostTelemetry host = measured.getHost();
    return pressure("I/O", host.getIoPressure(), host.getHostIoPressure());
  }

  /// A remark to append to the evidence, or nothing.
  String memoryPressure() {
    HostTelemetry host = measured.getHost();
    return pressure("memory", host.getMemoryPressure(), host.getHostMemoryPressure());
  }

  private static String pressure(String resource, double ofGroup, double ofHost) {
    if (ofGroup >= PRESSURE_NOTABLE) {
      return " (it waits for %s %s of the time)".formatted(resource, percent(ofGroup));
    }
    return ofHost >= PRESSURE_NOTABLE
        ? " (the %s pressure of its host is %s)".formatted(resource, percent(ofHost))
        : "";
  }

  /// The less of a CPU the member gets, the more often one task is preempted before it ends.
  private double waitsInARow() {
    double running = Math.max(RUNNING_SHARE_MIN, 1 - measured.getHost().getRunQueueShare());
    return Math.max(WAITS_IN_A_ROW, 2 / running);
  }

  private boolean isThrottled() {
    return limits.exceeds(measured.getHost().getThrottledShare(), THROTTLED_SHARE_MAX);
  }

  private boolean isStolenFrom() {
    return limits.exceeds(measured.getHost().getStealShare(), STEAL_SHARE_MAX);
  }

  private static double longest(Peaks peaks) {
    return Math.max(peaks.getRecentMillis(), peaks.getRecurringMillis());
  }
}
