package io.coxswain.server.base.platform;

import java.util.EnumSet;
import java.util.Set;

/// Temporarily changes how much of the heap G1 keeps free. G1 resizes the heap at its next marking
/// cycle, and never beyond `-Xmx`. Thread-safe.
public enum HeapSizing {
  /// Leaves room for the largest young generation, so that collection pauses are rare. It overrides [#TIGHT].
  ROOMY,

  /// Keeps little heap free, and returns the rest to the kernel. The ratios are not lower because
  /// every young collection would then start a marking cycle.
  TIGHT;

  private static final String MIN_FREE = "MinHeapFreeRatio";
  private static final String MAX_FREE = "MaxHeapFreeRatio";
  private static final String CONFIGURED_MIN =
      Jvm.diagnosticBean().getVMOption(MIN_FREE).getValue();
  private static final String CONFIGURED_MAX =
      Jvm.diagnosticBean().getVMOption(MAX_FREE).getValue();
  private static final Set<HeapSizing> ACTIVE = EnumSet.noneOf(HeapSizing.class);

  /// The heap size below which [#ROOMY] sets a high `MinHeapFreeRatio`. G1 counts garbage as used
  /// memory, so without this limit the heap would grow at every marking cycle.
  private static final long ROOMY_BYTES = 320L << 20;

  /// Turns this mode on or off. Call it periodically while [#ROOMY] is active, because its ratios
  /// depend on the current heap size.
  public void setActive(boolean active) {
    setActive(active, Runtime.getRuntime().totalMemory());
  }

  void setActive(boolean active, long heapBytes) {
    synchronized (ACTIVE) {
      var _ = active ? ACTIVE.add(this) : ACTIVE.remove(this);
      if (ACTIVE.contains(ROOMY)) {
        setFreePercent(heapBytes < ROOMY_BYTES ? "78" : "40", "85");
      } else if (ACTIVE.contains(TIGHT)) {
        setFreePercent("40", "62");
      } else {
        setFreePercent(CONFIGURED_MIN, CONFIGURED_MAX);
      }
    }
  }

  /// Sets both free-heap ratios. The minimum is set to 0 first, because the JVM rejects a minimum
  /// above the maximum.
  private static void setFreePercent(String min, String max) {
    Jvm.diagnosticBean().setVMOption(MIN_FREE, "0");
    Jvm.diagnosticBean().setVMOption(MAX_FREE, max);
    Jvm.diagnosticBean().setVMOption(MIN_FREE, min);
  }
}
