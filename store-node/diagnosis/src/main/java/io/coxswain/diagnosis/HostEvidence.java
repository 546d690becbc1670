package io.coxswain.diagnosis;

import io.coxswain.api.telemetry.HostTelemetry;
import io.coxswain.api.telemetry.Peaks;
import io.coxswain.api.telemetry.Telemetry;

/// How much of a measured delay the host can account for.
///
/// @param lastMinute whether only the pauses of the last minute count, instead of those of five minutes
record HostEvidence(Telemetry measured, Limits limits, boolean lastMinute) {
  /// A pause or a retransmission explains a delay of up to this multiple of its length.
  static final double EXPLAINED_MARGIN = 1.25;

  /// Garbage collections that wait for a CPU stop a process for at most this fraction of the time.
  private static final double STOPPED_SHARE_MAX = 0.1;

  /// A JVM that spends this fraction of its unpaused time waiting for a CPU takes seconds to reach
  /// a safepoint, which looks like a freeze.
  private static final double STARVED_SHARE = 0.9;

  /// CPU waits of this length also indicate starvation, and sooner than `STARVED_SHARE`, which is
  /// compared with a 30 s average.
  private static final double STARVED_WAIT_MILLIS = 1000;

  /// A pause counts as a CPU wait if this fraction of it was spent on a run queue, even if the
  /// process is often stopped.
  private static final double WAITED_SHARE_MIN = 0.5;

  /// A garbage collection can take this long on a busy host, where a thread that computes waits much more than one that mostly sleeps.
  private static final double SLOWED_COLLECTION_MILLIS = 750;

  private static final double RUNNING_SHARE_MIN = 0.1;

  /// Shorter waits for a CPU are not recorded.
  private static final double WAIT_MILLIS_MIN = 20;

  /// The number of consecutive CPU waits assumed for one task. An fsync, a probe's echo or a
  /// garbage collection wakes several threads in turn, and each of them waits for a CPU.
  private static final double WAITS_IN_A_ROW = 3;

  /// The thread that measures the run-queue delay sleeps this long between two waits.
  private static final double SLEEP_MILLIS = 10;

  private static final double RUN_QUEUE_SHARE_CAP = 0.99;

  /// An upper bound on the thread wake-ups, and so the CPU waits, within the fastest fsync.
  private static final double WAITS_PER_SYNC = 5;

  /// Delays up to this age are compared with the last minute's pauses. It is less than a minute
  /// because a delay is recorded after the pause that caused it, and members report at different
  /// times.
  private static final long LAST_MINUTE_AGE_MILLIS_MAX = 45_000;

  HostEvidence(Telemetry measured, Limits limits) {
    this(measured, limits, false);
  }

  /// Returns a view that considers only the last minute.
  HostEvidence inLastMinute() {
    return new HostEvidence(measured, limits, true);
  }

  /// Returns a view of the period in which `delays` occurred. If they are recent, only the last
  /// minute counts, because a pause that ended well before them cannot explain them.
  ///
  /// @param reporter the telemetry that contains the delays
  HostEvidence forPeriodOf(Peaks delays, Telemetry reporter) {
    long age = delays.getRecurringAgeMillis();
    return new HostEvidence(
        measured, limits, age > 0 && age + reporter.getAgeMillis() < LAST_MINUTE_AGE_MILLIS_MAX);
  }

  CpuShortage cpuShortage() {
    return new CpuShortage(measured, limits);
  }

  /// Whether CPU waits explain the recurring pauses. This compares the pauses with the run-queue
  /// delay, because a frozen or swapped-out process is not on a run queue, however busy its host
  /// is.
  ///
  /// Any CPU shortage counts as the explanation if the run-queue delay is missing or unreliable. It
  /// is unreliable under throttling or steal time, and during JVM warm-up, when a thread waits at
  /// many safepoints for the other threads to get a CPU.
  private boolean cpuExplainsPauses() {
    if (!measured.hasCpuWaits() || cpuShortage().hasThrottlingOrSteal() || measured.getSettling()) {
      return cpuShortage().isPresent();
    }
    Peaks waits = measured.getCpuWaits();
    HostEvidence meanwhile = forPeriodOf(measured.getPauses(), measured);
    double explained =
        isOftenStopped()
            ? meanwhile.recurringPeakMillis(waits) / WAITED_SHARE_MIN
            : Math.max(
                SLOWED_COLLECTION_MILLIS,
                cpuWaitsPerTask() * Math.max(WAIT_MILLIS_MIN, meanwhile.longestPeakMillis(waits)));
    return waits.getCount() > 0 && measured.getPauses().getRecurringMillis() <= explained;
  }

  /// Whether a current or past CPU shortage caused the recurring pauses. Infrequent pauses still
  /// count as recurring after the shortage has ended.
  boolean pausesAreCpuWaits() {
    if (cpuShortage().isPresent()) {
      return cpuExplainsPauses();
    }
    double pause = measured.getPauses().getRecurringMillis();
    return inLastMinute().longestPeakMillis(measured.getPauses()) < pause / 2
        && pause <= WAITS_IN_A_ROW * measured.getCpuWaits().getLongestMillis();
  }

  private boolean isOftenStopped() {
    HostTelemetry host = measured.getHost();
    boolean starved =
        host.getRunQueueShare() > STARVED_SHARE * (1 - host.getStoppedShare())
            || inLastMinute().recurringPeakMillis(measured.getCpuWaits()) > STARVED_WAIT_MILLIS;
    return !starved
        && limits.exceeds(
            host.getStoppedShare() - host.getThrottledShare() - host.getStealShare(),
            STOPPED_SHARE_MAX);
  }

  /// The recurring pause that the CPU shortage causes.
  double cpuPauseMillis() {
    return recurringPeakMillis(cpuExplainsPauses() ? measured.getPauses() : measured.getCpuWaits());
  }

  /// The longest delay that one pause of the member explains.
  double explainedByPauseMillis() {
    return EXPLAINED_MARGIN * longestPeakMillis(measured.getPauses());
  }

  /// The longest delay that the member's pauses and CPU waits can explain.
  double explainedDelayMillis() {
    double waits =
        cpuShortage().isPresent()
            ? cpuWaitsPerTask() * Math.max(WAIT_MILLIS_MIN, cpuPauseMillis())
            : 0;
    return Math.max(explainedByPauseMillis(), waits);
  }

  /// The longest delay that the member's longest CPU waits can explain, or 0 in a view of the last
  /// minute. The longest waits remain on record after a noisy neighbor has gone, so they can
  /// explain an older delay that the recurring waits cannot.
  double explainedByLongestWaitsMillis() {
    return lastMinute ? 0 : WAITS_IN_A_ROW * longestPeakMillis(measured.getCpuWaits());
  }

  /// Returns `millis`, or 0 if the member's pauses and CPU waits explain a delay of that length.
  double unexplainedMillis(double millis) {
    return millis > explainedDelayMillis() ? millis : 0;
  }

  /// The p99 fsync latency of the last minute, or 0 if pauses or CPU waits explain it. It is
  /// compared with the longest CPU waits, even non-recurring ones, because those affect the slowest
  /// fsyncs.
  double unexplainedFsyncP99Millis() {
    HostEvidence recent = inLastMinute();
    double waits =
        cpuShortage().isPresent()
            ? WAITS_IN_A_ROW * recent.longestPeakMillis(measured.getCpuWaits())
            : 0;
    double tail = measured.getDisk().getRecentMillis();
    return tail > waits ? recent.unexplainedMillis(tail) : 0;
  }

  /// The duration of the fastest recent fsync, or 0 if the host explains it. CPU waits vary in
  /// length, so the fastest fsync is compared with the typical wait and not with the longest.
  double unexplainedFsyncMinMillis() {
    double floor = measured.getDisk().getFloorMillis();
    if (!measured.hasCpuWaits() || cpuShortage().hasThrottlingOrSteal()) {
      return inLastMinute().unexplainedMillis(floor);
    }
    double share = Math.min(RUN_QUEUE_SHARE_CAP, measured.getHost().getRunQueueShare());
    double usualWait = SLEEP_MILLIS * share / (1 - share);
    double recurringWait = inLastMinute().recurringPeakMillis(measured.getCpuWaits());
    return floor > Math.max(WAITS_PER_SYNC * usualWait, recurringWait) ? floor : 0;
  }

  /// Estimates how many times one task waits for a CPU. The less CPU the member gets, the more
  /// often the task is preempted.
  private double cpuWaitsPerTask() {
    double running = Math.max(RUNNING_SHARE_MIN, 1 - measured.getHost().getRunQueueShare());
    return Math.max(WAITS_IN_A_ROW, 2 / running);
  }

  private double longestPeakMillis(Peaks peaks) {
    return lastMinute && peaks.hasLastMinuteMillis()
        ? peaks.getLastMinuteMillis()
        : Math.max(peaks.getRecentMillis(), peaks.getRecurringMillis());
  }

  /// The recurring peak, capped at the longest peak in the window, because infrequent peaks count
  /// as recurring for many minutes after the last one.
  private double recurringPeakMillis(Peaks peaks) {
    return Math.min(peaks.getRecurringMillis(), longestPeakMillis(peaks));
  }
}
