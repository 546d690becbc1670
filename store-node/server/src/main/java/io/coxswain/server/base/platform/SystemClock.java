package io.coxswain.server.base.platform;

import io.coxswain.server.base.world.Clock;
import java.lang.management.ManagementFactory;

/// The machine's clocks.
public final class SystemClock implements Clock {
  @Override
  public long nanoTime() {
    return System.nanoTime();
  }

  @Override
  public long wallMillis() {
    return System.currentTimeMillis();
  }

  @Override
  public long threadCpuNanos() {
    return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
  }
}
