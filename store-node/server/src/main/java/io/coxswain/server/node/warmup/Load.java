package io.coxswain.server.node.warmup;

/// The load measurements that decide whether the warm-up may run. Times and counts are cumulative.
public interface Load {
  /// The number of client messages that the real member has received, plus the entries it has
  /// applied.
  long requestCount();

  /// Whether the optimizing compiler is enabled.
  boolean usesC2();

  /// Whether the real member is sick. It then looks idle, because it redirects its clients.
  boolean isSick();

  /// Whether the real member leaves enough heap for a scratch cluster.
  boolean hasSpareHeap();

  /// Whether the process may open the threads and files of a scratch cluster.
  boolean hasSpareThreadsAndFiles();

  /// The idle time of the CPUs that this process may use.
  long idleNanos();

  /// The share of the last 10 s in which some task waited for a CPU.
  double cpuPressure();

  /// The CPU time of this process.
  long cpuNanos();

  /// The CPU limit, or 0 if there is none.
  double cpuLimitCores();

  long throttledPeriods();
}
