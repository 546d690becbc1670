package io.coxswain.server.base.metrics;

import static io.coxswain.server.base.metrics.ServerMetric.*;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalDouble;
import java.util.function.Supplier;

/// Exports the `process_*` and `os_fd_*` metrics that etcd has, from the JVM and, on Linux, from
/// `/proc/self`. A metric that the system does not provide is omitted.
final class EtcdProcessMetrics {
  private static final Path STATUS = Path.of("/proc/self/status");
  private static final Path LIMITS = Path.of("/proc/self/limits");
  private static final Path NETWORK = Path.of("/proc/self/net/netstat");
  private static final String ADDRESS_SPACE = "Max address space";
  private static final double BYTES_PER_KIB = 1024;

  void bindTo(Metrics metrics) {
    var runtime = ManagementFactory.getRuntimeMXBean();
    metrics.registerCallback(PROCESS_START, () -> runtime.getStartTime() / 1e3);
    if (ManagementFactory.getOperatingSystemMXBean()
        instanceof com.sun.management.UnixOperatingSystemMXBean unix) {
      metrics.registerCallback(PROCESS_CPU, () -> Math.max(0, unix.getProcessCpuTime()) / 1e9);
      metrics.registerCallback(PROCESS_FDS, unix::getOpenFileDescriptorCount);
      metrics.registerCallback(PROCESS_FDS_MAX, unix::getMaxFileDescriptorCount);
      metrics.registerCallback(FDS_USED, unix::getOpenFileDescriptorCount);
      metrics.registerCallback(FDS_LIMIT, unix::getMaxFileDescriptorCount);
    }
    bindIfAvailable(metrics, PROCESS_VIRTUAL_MAX, EtcdProcessMetrics::addressSpaceMax);
    bindIfAvailable(metrics, PROCESS_RECEIVED, () -> readNetworkBytes("InOctets"));
    bindIfAvailable(metrics, PROCESS_SENT, () -> readNetworkBytes("OutOctets"));
    bindStatusField(metrics, PROCESS_RESIDENT, "VmRSS:");
    bindStatusField(metrics, PROCESS_VIRTUAL, "VmSize:");
  }

  private static void bindStatusField(Metrics metrics, MetricFamily metric, String field) {
    bindIfAvailable(metrics, metric, () -> readStatusBytes(field));
  }

  private static void bindIfAvailable(
      Metrics metrics, MetricFamily metric, Supplier<OptionalDouble> source) {
    if (source.get().isPresent()) {
      metrics.registerCallback(metric, () -> source.get().orElse(Double.NaN));
    }
  }

  /// Returns the soft limit on the address space. As in the Go client, "unlimited" is 2^64.
  private static OptionalDouble addressSpaceMax() {
    try (var lines = Files.lines(LIMITS)) {
      return lines
          .filter(line -> line.startsWith(ADDRESS_SPACE))
          .map(line -> line.substring(ADDRESS_SPACE.length()).strip().split("\\s+", 2)[0])
          .mapToDouble(limit -> limit.equals("unlimited") ? 0x1p64 : Double.parseDouble(limit))
          .findFirst();
    } catch (IOException _) {
      return OptionalDouble.empty();
    }
  }

  /// Reads a byte counter from the kernel's `IpExt` network statistics, which have one line of
  /// column names and one line of values.
  private static OptionalDouble readNetworkBytes(String column) {
    try (var lines = Files.lines(NETWORK)) {
      List<List<String>> table =
          lines
              .filter(line -> line.startsWith("IpExt:"))
              .map(line -> List.of(line.split(" ", -1)))
              .toList();
      int at = table.size() == 2 ? table.getFirst().indexOf(column) : -1;
      return at < 0
          ? OptionalDouble.empty()
          : OptionalDouble.of(Double.parseDouble(table.getLast().get(at)));
    } catch (IOException _) {
      return OptionalDouble.empty();
    }
  }

  private static OptionalDouble readStatusBytes(String field) {
    try (var lines = Files.lines(STATUS)) {
      return lines
          .filter(line -> line.startsWith(field))
          .mapToDouble(line -> Double.parseDouble(line.replaceAll("\\D", "")) * BYTES_PER_KIB)
          .findFirst();
    } catch (IOException _) {
      return OptionalDouble.empty();
    }
  }
}
