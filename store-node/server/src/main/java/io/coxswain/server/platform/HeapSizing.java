package io.coxswain.server.platform;

import java.util.EnumSet;
import java.util.Set;

/// Changes for a while how much of its heap G1 keeps free. G1 resizes the heap at its next marking cycle, and never beyond `-Xmx`. Thread-safe.
public enum HeapSizing {
  /// Leaves room for the largest young generation, so that collection pauses are rare. It overrides [#TIGHT].
  ROOMY,

  /// Returns free heap to the kernel. In a still fuller heap, every young collection would start a marking cycle.
  TIGHT;

  private static final String MIN_FREE = "MinHeapFreeRatio";
  private static final String MAX_FREE = "MaxHeapFreeRatio";
  private static final String CONFIGURED_MIN = Jvm.options().getVMOption(MIN_FREE).getValue();
  private static final String CONFIGURED_MAX = Jvm.options().getVMOption(MAX_FREE).getValue();
  private static final Set<HeapSizing> ACTIVE = EnumSet.noneOf(HeapSizing.class);

  /// G1 counts garbage as used, so a high minimum would grow the heap at every cycle. It applies only below this size.
  private static final long ROOMY_BYTES = 320L << 20;

  /// Repeat the call for as long as [#ROOMY] is active.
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

  /// The JVM rejects any step that puts the minimum above the maximum.
  private static void setFreePercent(String min, String max) {
    Jvm.options().setVMOption(MIN_FREE, "0");
    Jvm.options().setVMOption(MAX_FREE, max);
    Jvm.options().setVMOption(MIN_FREE, min);
  }
}
