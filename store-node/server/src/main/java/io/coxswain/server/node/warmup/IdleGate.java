package io.coxswain.server.node.warmup;

import java.time.Duration;

/// Decides from the [Load] whether the warm-up may use the CPU. Not thread-safe.

final class IdleGate {
  enum Verdict {
    RUN,
    PAUSE,
    /// The scratch cluster must stop, because it costs CPU and memory even without requests.
    STOP
  }

  private static final long SAMPLE_NANOS = Duration.ofMillis(100).toNanos();
  private static final long CLIENTS_BUSY_NANOS_MAX = Duration.ofSeconds(1).toNanos();
  private static final long CPU_BUSY_NANOS_MAX = Duration.ofSeconds(8).toNanos();

  /// CPU pressure takes many seconds to decay, and a new scratch cluster costs more than that wait.
  private static final long PRESSURE_NANOS_MAX = Duration.ofSeconds(20).toNanos();

  private static final long THROTTLED_PAUSE_NANOS = Duration.ofSeconds(3).toNanos();

  /// The client request rate above which the warm-up yields the CPU. Probes and light traffic stay
  /// below it. They should not interrupt the warm-up, because without the warm-up such traffic
  /// would take hours to trigger JIT compilation.
  private static final double REQUESTS_PER_SECOND_MAX = 60;

  private static final double IDLE_CORES_MIN = 0.15;

  /// The number of cores that must have been idle for a second before a scratch cluster starts.
  private static final double IDLE_CORES_TO_START = 0.5;

  /// The CPU pressure at which the warm-up pauses. It is below 0.5, above which the diagnosis
  /// reports a CPU shortage.
  private static final double PRESSURE_MAX = 0.4;

  private static final double SHARE_OF_LIMIT = 0.5;

  private record Sample(long atNanos, long requests, long idleNanos, long throttled) {
    double idleCoresSince(Sample before) {
      return (double) (idleNanos - before.idleNanos) / (atNanos - before.atNanos);
    }

    boolean servedClientsSince(Sample before) {
      return 1e9 * (requests - before.requests) / (atNanos - before.atNanos)
          > REQUESTS_PER_SECOND_MAX;
    }
  }

  private final Load load;
  private final double budgetCores;
  private Sample last;
  private Verdict verdict = Verdict.PAUSE;
  private long quietAtNanos;
  private long idleAtNanos;
  private long calmAtNanos;
  private long resumeAtNanos;
  private long chargedAtNanos;
  private long chargedCpuNanos;
  private double debtNanos;

  IdleGate(Load load, long nowNanos) {
    this.load = load;
    budgetCores = SHARE_OF_LIMIT * load.cpuLimitCores();
    last = sampleLoad(nowNanos);
    quietAtNanos = nowNanos;
    idleAtNanos = nowNanos;
    calmAtNanos = nowNanos;
    resumeAtNanos = nowNanos;
    chargedAtNanos = nowNanos;
    chargedCpuNanos = load.cpuNanos();
  }

  /// Whether the host has been idle enough since the last call to start a scratch cluster.
  boolean mayStart(long nowNanos) {
    Sample before = last;
    return currentVerdict(nowNanos) == Verdict.RUN
        && last.idleCoresSince(before) >= IDLE_CORES_TO_START;
  }

  /// Decides whether the warm-up runs, pauses or stops. It is cheap enough to call before every
  /// request.
  Verdict currentVerdict(long nowNanos) {
    if (nowNanos - last.atNanos >= SAMPLE_NANOS) {
      Sample now = sampleLoad(nowNanos);
      verdict = evaluateLoad(last, now);
      last = now;
    }
    return exceedsCpuBudget(nowNanos) && verdict == Verdict.RUN ? Verdict.PAUSE : verdict;
  }

  private Sample sampleLoad(long nowNanos) {
    return new Sample(
        nowNanos,
        load.requestCount(),
        load.idleNanos(),
        budgetCores > 0 ? load.throttledPeriods() : 0);
  }

  private Verdict evaluateLoad(Sample before, Sample now) {
    if (now.throttled > before.throttled) {
      resumeAtNanos = now.atNanos + THROTTLED_PAUSE_NANOS;
    }
    boolean quiet = !now.servedClientsSince(before) && !load.isSick();
    boolean calm = load.cpuPressure() < PRESSURE_MAX;
    boolean idle = now.idleCoresSince(before) >= IDLE_CORES_MIN && now.atNanos - resumeAtNanos >= 0;

    quietAtNanos = quiet ? now.atNanos : quietAtNanos;
    idleAtNanos = idle ? now.atNanos : idleAtNanos;
    calmAtNanos = calm ? now.atNanos : calmAtNanos;
    if (!load.hasSpareHeap()
        || now.atNanos - calmAtNanos > PRESSURE_NANOS_MAX
        || now.atNanos - quietAtNanos > CLIENTS_BUSY_NANOS_MAX
        || now.atNanos - idleAtNanos > CPU_BUSY_NANOS_MAX) {
      return Verdict.STOP;
    }
    return quiet && idle && calm ? Verdict.RUN : Verdict.PAUSE;
  }

  /// Whether the process has used more CPU time than the warm-up's share of the CPU limit. Unused
  /// budget does not accumulate, just like the kernel's CPU quota.
  private boolean exceedsCpuBudget(long nowNanos) {
    if (budgetCores == 0) {
      return false;
    }
    long cpuNanos = load.cpuNanos();
    debtNanos =
        Math.max(
            0,
            debtNanos + (cpuNanos - chargedCpuNanos) - budgetCores * (nowNanos - chargedAtNanos));
    chargedCpuNanos = cpuNanos;
    chargedAtNanos = nowNanos;
    return debtNanos > budgetCores * SAMPLE_NANOS / 4;
  }
}
