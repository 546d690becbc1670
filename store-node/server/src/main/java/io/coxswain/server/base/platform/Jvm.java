package io.coxswain.server.base.platform;

import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.management.UnixOperatingSystemMXBean;
import java.io.IOException;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.Optional;

/// Reads statistics and changes options of this JVM.
public final class Jvm {
  /// How long [#releaseMemory()] waits. G1 needs two marking cycles and the mixed collections
  /// between them, and the JVM frees the JIT compilers' memory every five seconds.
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

  /// Returns unused heap and native memory to the kernel, within seconds. Unlike `System.gc()`, G1's periodic collection is concurrent.
  public static void releaseMemory() throws InterruptedException, IOException {
    try (Resources restore = new Resources()) {
      HeapSizing.TIGHT.setActive(true);
      restore.onClose(() -> HeapSizing.TIGHT.setActive(false));
      overrideOption("G1PeriodicGCInterval", "250", restore);
      Thread.sleep(COLLECTED_WITHIN);
    }
    trimNativeHeap();
  }

  private static void overrideOption(String option, String value, Resources restore) {
    String before = diagnosticBean().getVMOption(option).getValue();
    diagnosticBean().setVMOption(option, value);
    restore.onClose(() -> diagnosticBean().setVMOption(option, before));
  }

  /// Calls `malloc_trim` if it exists, which it does only in glibc.
  @SuppressWarnings("restricted")
  private static void trimNativeHeap() throws IOException {
    Linker linker = Linker.nativeLinker();
    Optional<MemorySegment> trim = linker.defaultLookup().find("malloc_trim");
    if (trim.isPresent()) {
      try {
        var _ =
            (int)
                linker
                    .downcallHandle(
                        trim.get(),
                        FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.JAVA_LONG))
                    .invokeExact(0L);
      } catch (Throwable failure) {
        throw new IOException("malloc_trim failed", failure);
      }
    }
  }

  static HotSpotDiagnosticMXBean diagnosticBean() {
    return ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
  }

  private static UnixOperatingSystemMXBean operatingSystemBean() {
    return (UnixOperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
  }
}
