package io.coxswain.server.cluster.timing;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.coxswain.api.telemetry.Peaks;
import io.coxswain.server.base.world.HostFiles;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.OptionalLong;

/// Measures how long the [PauseMonitor] thread waits for a CPU, using the kernel's scheduler
/// statistics. This distinguishes a busy host from a frozen process. That thread writes it, and any
/// thread may read it.
public final class RunQueueMeter {
  /// The file that gives the calling thread's CPU time, run queue time and number of time slices.
  private static final String SCHEDSTAT = "/proc/thread-self/schedstat";

  /// The interval between reads of the scheduler statistics. All CPU wait since the last read can
  /// be attributed to a pause, so a short interval limits the error.
  private static final long READ_NANOS = 200_000_000;

  /// The most that one pause counts towards [#frozenTimeShare()]. A single safepoint in a CPU-starved
  /// JVM can last many seconds, and must not look like frequent freezes.
  private static final long STOP_NANOS_MAX = 1_000_000_000;

  private static final long SAMPLE_NANOS = 5_000_000_000L;
  private static final int SAMPLES_MAX = 6;

  private final HostFiles files;
  private final SettledPeaks waits = new SettledPeaks(PeakLog.NOISE);
  private final ArrayDeque<Sample> samples = new ArrayDeque<>();
  private Optional<Reading> last = Optional.empty();
  private OptionalLong triedNanos = OptionalLong.empty();
  private volatile boolean available;
  private volatile double share;
  private volatile double stoppedShare;
  private long stoppedNanos;

  private record Reading(long atNanos, long waitedNanos) {}

  private record Sample(long atNanos, long waitedNanos, long stoppedNanos) {}

  RunQueueMeter(HostFiles files) {
    this.files = files;
  }

  /// Called by the monitor's thread each time that it wakes.
  void onWakeUp(long nowNanos, long lateNanos) {
    boolean paused = available && lateNanos > PeakLog.NOISE.toNanos();
    long interval = available ? READ_NANOS : SAMPLE_NANOS;
    if (!paused && triedNanos.isPresent() && nowNanos - triedNanos.getAsLong() < interval) {
      return;
    }
    triedNanos = OptionalLong.of(nowNanos);
    Optional<Reading> before = last;
    last = readSchedstat(nowNanos);
    available = last.isPresent();
    if (last.isPresent() && before.isPresent()) {
      long waited = Math.min(lateNanos, last.get().waitedNanos - before.get().waitedNanos);
      waits.record(nowNanos, waited);
      stoppedNanos +=
          paused && !waits.isSettling() ? Math.min(STOP_NANOS_MAX, lateNanos - waited) : 0;
    }
    last.ifPresent(this::recordSample);
  }

  private void recordSample(Reading now) {
    if (!samples.isEmpty() && now.atNanos - samples.getLast().atNanos < SAMPLE_NANOS) {
      return;
    }
    if (!samples.isEmpty()) {
      Sample first = samples.size() < SAMPLES_MAX ? samples.getFirst() : samples.removeFirst();
      double elapsed = (double) (now.atNanos - first.atNanos);
      share = Math.clamp((double) (now.waitedNanos - first.waitedNanos) / elapsed, 0, 1);
      stoppedShare = Math.clamp((double) (stoppedNanos - first.stoppedNanos) / elapsed, 0, 1);
    }
    samples.add(new Sample(now.atNanos, now.waitedNanos, stoppedNanos));
  }

  private Optional<Reading> readSchedstat(long nowNanos) {
    try {
      String[] fields = new String(files.read(SCHEDSTAT), US_ASCII).strip().split(" ", -1);
      // A kernel that keeps no statistics reports zeros.
      return fields.length < 3 || fields[2].equals("0")
          ? Optional.empty()
          : Optional.of(new Reading(nowNanos, Long.parseLong(fields[1])));
    } catch (IOException | NumberFormatException unavailable) {
      return Optional.empty();
    }
  }

  void setSettling(boolean settling) {
    waits.setSettling(settling);
  }

  /// The part of each pause that was spent waiting for a CPU. Empty if the kernel does not report it.
  public Optional<Peaks> cpuWaitPeaks(long nowNanos) {
    return available ? Optional.of(waits.summary(nowNanos)) : Optional.empty();
  }

  /// The share of the last 30 s that was spent waiting for a CPU.
  public double cpuWaitShare() {
    return share;
  }

  /// The fraction of the last 30 s in which the process was paused for a reason other than waiting
  /// for a CPU. Each pause counts for at most a second. Pauses while the member is starting or
  /// catching up are excluded.
  public double frozenTimeShare() {
    return stoppedShare;
  }
}
