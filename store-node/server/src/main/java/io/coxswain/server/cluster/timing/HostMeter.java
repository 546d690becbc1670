package io.coxswain.server.cluster.timing;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.coxswain.api.telemetry.HostTelemetry;
import io.coxswain.server.base.world.HostFiles;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// Reads resource contention from Linux: CPU throttling (cgroup v1 or v2), steal time and pressure
/// (PSI). Values that cannot be read are 0. Not thread-safe.
public final class HostMeter {
  private static final long EVERY_NANOS = 5_000_000_000L;
  private static final int SAMPLES_MAX = 6;
  private static final String GROUPS = "/sys/fs/cgroup";
  private static final Pattern SEPARATORS = Pattern.compile("[\\s=]+");

  /// The steal column in the first line of `/proc/stat`. The columns up to and including it sum to
  /// the total CPU time.
  private static final int STEAL_COLUMN = 8;

  private final HostFiles files;
  private final String group;
  private final ArrayDeque<Sample> samples = new ArrayDeque<>();
  private HostTelemetry latest = HostTelemetry.getDefaultInstance();

  private record Sample(
      long atNanos, double periods, double throttled, double ticks, double stolen) {}

  public HostMeter(HostFiles files) {
    this.files = files;
    this.group = findCgroup();
  }

  /// Finds this process's cgroup directory. For a systemd unit it is the path in
  /// `/proc/self/cgroup`, and in a container it is the cgroup root.
  private String findCgroup() {
    List<String> candidates = new ArrayList<>();
    for (String line : readText("/proc/self/cgroup").lines().toList()) {
      String[] parts = line.split(":", 3);
      if (parts.length == 3 && parts[1].isEmpty()) {
        candidates.add(GROUPS + parts[2]);
      } else if (parts.length == 3 && List.of(parts[1].split(",", -1)).contains("cpu")) {
        candidates.addAll(0, List.of(GROUPS + "/cpu" + parts[2], GROUPS + "/cpu"));
      }
    }
    return candidates.stream()
        .filter(path -> !readText(path + "/cpu.stat").isEmpty())
        .findFirst()
        .orElse(GROUPS);
  }

  /// The host measurements of the last 30 s, refreshed at most every 5 s.
  public HostTelemetry telemetry(long nowNanos) {
    if (!samples.isEmpty() && nowNanos - samples.getLast().atNanos < EVERY_NANOS) {
      return latest;
    }
    Sample now = sample(nowNanos);
    samples.add(now);
    Sample first = samples.size() < SAMPLES_MAX ? samples.getFirst() : samples.removeFirst();
    latest =
        HostTelemetry.newBuilder()
            .setThrottledShare(ratio(now.throttled - first.throttled, now.periods - first.periods))
            .setLimitCores(now.periods > first.periods ? cpuLimitCores() : 0)
            .setStealShare(ratio(now.stolen - first.stolen, now.ticks - first.ticks))
            .setCpuPressure(cgroupPressure("cpu"))
            .setIoPressure(cgroupPressure("io"))
            .setMemoryPressure(cgroupPressure("memory"))
            .setHostCpuPressure(hostPressure("cpu"))
            .setHostIoPressure(hostPressure("io"))
            .setHostMemoryPressure(hostPressure("memory"))
            .build();
    return latest;
  }

  private Sample sample(long nowNanos) {
    List<String> stat = readTokens(group + "/cpu.stat");
    List<String> machine = readTokens("/proc/stat");
    double ticks =
        IntStream.rangeClosed(1, STEAL_COLUMN).mapToDouble(i -> numberAt(machine, i)).sum();
    return new Sample(
        nowNanos,
        numberAfter(stat, "nr_periods"),
        numberAfter(stat, "nr_throttled"),
        ticks,
        numberAt(machine, STEAL_COLUMN));
  }

  /// The number of scheduler periods in which the CPU limit has throttled this cgroup.
  public long throttledPeriods() {
    return (long) numberAfter(readTokens(group + "/cpu.stat"), "nr_throttled");
  }

  /// The CPU pressure of the control group or of the host, whichever is higher.
  public double cpuPressure() {
    return Math.max(cgroupPressure("cpu"), hostPressure("cpu"));
  }

  /// How many more threads the control group may have.
  public long remainingThreadQuota() {
    for (String directory : List.of(group, GROUPS + "/pids")) {
      double limit = numberAt(readTokens(directory + "/pids.max"), 0);
      if (limit > 0) {
        return (long) (limit - numberAt(readTokens(directory + "/pids.current"), 0));
      }
    }
    return Long.MAX_VALUE;
  }

  /// The CPU limit, or 0 if there is none.
  public double cpuLimitCores() {
    List<String> max = readTokens(group + "/cpu.max");
    return max.size() > 1
        ? ratio(numberAt(max, 0), numberAt(max, 1))
        : ratio(
            numberAt(readTokens(group + "/cpu.cfs_quota_us"), 0),
            numberAt(readTokens(group + "/cpu.cfs_period_us"), 0));
  }

  /// The cgroup's pressure, which only cgroup v2 reports.
  private double cgroupPressure(String resource) {
    return numberAfter(readTokens(group + "/" + resource + ".pressure"), "avg10") / 100;
  }

  private double hostPressure(String resource) {
    return numberAfter(readTokens("/proc/pressure/" + resource), "avg10") / 100;
  }

  private static double ratio(double part, double whole) {
    return part > 0 && whole > 0 ? part / whole : 0;
  }

  private static double numberAfter(List<String> tokens, String key) {
    return tokens.contains(key) ? numberAt(tokens, tokens.indexOf(key) + 1) : 0;
  }

  private static double numberAt(List<String> tokens, int index) {
    try {
      return index < tokens.size() ? Double.parseDouble(tokens.get(index)) : 0;
    } catch (NumberFormatException none) {
      return 0;
    }
  }

  /// Reads a file and splits only its beginning into tokens, because `/proc/stat` has thousands.
  private List<String> readTokens(String path) {
    return List.of(SEPARATORS.split(readText(path), 24));
  }

  private String readText(String path) {
    try {
      return new String(files.read(path), US_ASCII);
    } catch (IOException absent) {
      return "";
    }
  }
}
