package io.coxswain.server.base.platform;

import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.management.UnixOperatingSystemMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.time.Duration;

/// Reads statistics and changes options of this JVM.
public final class Jvm {
  /// How long [#shrinkHeap()] waits. G1 needs two marking cycles and the mixed collections
  /// between them.
  private static final Duration COLLECTED_WITHIN = Duration.ofSeconds(5);

  private Jvm() {}

  /// Whether the optimizing compiler is enabled.
  public static boolean usesC2() {
    return diagnosticBean().getVMOption("TieredStopAtLevel").getValue().equals("4");
  }

  /// The CPU time of all threads, including the compilers.
  public static long cpuNanos() {
    return operatingSystemBean().getProcessCpuTime();
  }

  public static long freeFileDescriptors() {
    return operatingSystemBean().getMaxFileDescriptorCount()
        - operatingSystemBean().getOpenFileDescriptorCount();
  }

  /// Returns unused heap to the kernel, within seconds. Unlike `System.gc()`, G1's periodic collection is concurrent.
  public static void shrinkHeap() throws InterruptedException, IOException {
    try (Resources restore = new Resources()) {
      HeapSizing.TIGHT.setActive(true);
      restore.onClose(() -> HeapSizing.TIGHT.setActive(false));
      overrideOption("G1PeriodicGCInterval", "250", restore);
      Thread.sleep(COLLECTED_WITHIN);
    }
  }

  private static void overrideOption(String option, String value, Resources restore) {
    String before = diagnosticBean().getVMOption(option).getValue();
    diagnosticBean().setVMOption(option, value);
    restore.onClose(() -> diagnosticBean().setVMOption(option, before));
  }

  static HotSpotDiagnosticMXBean diagnosticBean() {
    return ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
  }

  private static UnixOperatingSystemMXBean operatingSystemBean() {
    return (UnixOperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
  }
}
