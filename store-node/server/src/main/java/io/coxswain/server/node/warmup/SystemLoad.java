package io.coxswain.server.node.warmup;

import com.google.common.base.Suppliers;
import io.coxswain.server.base.platform.Jvm;
import io.coxswain.server.base.world.HostFiles;
import io.coxswain.server.cluster.timing.HostMeter;
import io.coxswain.server.limits.memory.Ledger;
import io.coxswain.server.limits.memory.Share;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The [Load] of a real member on Linux. Not thread-safe.
public final class SystemLoad implements Load {
  private static final long HEAP_BYTES_NEEDED = 64L << 20;
  private static final int THREADS_NEEDED = 300;
  private static final int DESCRIPTORS_NEEDED = 1024;
  private static final long NANOS_PER_TICK = 10_000_000;

  private static final Pattern ALLOWED_CPUS = Pattern.compile("Cpus_allowed:\\s*([0-9a-f,]+)");

  /// Matches a line of `/proc/stat`, and captures the CPU's number, idle time and I/O wait time.
  private static final Pattern CPU_TIMES =
      Pattern.compile("\ncpu(\\d+) \\d+ \\d+ \\d+ (\\d+) (\\d+)");

  private final HostFiles files;
  private final LongSupplier requests;
  private final BooleanSupplier sick;
  private final LongSupplier cpuNanos;
  private final Ledger memory;
  private final Supplier<HostMeter> host;
  private final Supplier<BigInteger> allowedCpus = Suppliers.memoize(this::readAllowedCpus);

  public SystemLoad(
      HostFiles files,
      LongSupplier requests,
      BooleanSupplier sick,
      LongSupplier cpuNanos,
      Ledger memory) {
    this.sick = sick;
    this.cpuNanos = cpuNanos;
    this.files = files;
    this.requests = requests;
    this.memory = memory;
    this.host = Suppliers.memoize(() -> new HostMeter(files));
  }

  @Override
  public long requestCount() {
    return requests.getAsLong();
  }

  @Override
  public boolean usesC2() {
    return Jvm.usesC2();
  }

  @Override
  public boolean isSick() {
    return sick.getAsBoolean();
  }

  /// Whether a scratch cluster would fit in the heap even if the real member doubled its usage.
  @Override
  public boolean hasSpareHeap() {
    long taken = Arrays.stream(Share.values()).mapToLong(memory::used).sum();
    return memory.plan().heapBytes() - 2 * taken > HEAP_BYTES_NEEDED;
  }

  @Override
  public boolean hasSpareThreadsAndFiles() {
    return host.get().remainingThreadQuota() >= THREADS_NEEDED
        && Jvm.freeFileDescriptors() >= DESCRIPTORS_NEEDED;
  }

  @Override
  public long idleNanos() {
    return NANOS_PER_TICK
        * CPU_TIMES
            .matcher(readText("/proc/stat"))
            .results()
            .filter(cpu -> allowedCpus.get().testBit(Integer.parseInt(cpu.group(1))))
            .mapToLong(cpu -> Long.parseLong(cpu.group(2)) + Long.parseLong(cpu.group(3)))
            .sum();
  }

  @Override
  public double cpuPressure() {
    return host.get().cpuPressure();
  }

  @Override
  public long cpuNanos() {
    return cpuNanos.getAsLong();
  }

  @Override
  public double cpuLimitCores() {
    return host.get().cpuLimitCores();
  }

  @Override
  public long throttledPeriods() {
    return host.get().throttledPeriods();
  }

  private BigInteger readAllowedCpus() {
    Matcher mask = ALLOWED_CPUS.matcher(readText("/proc/self/status"));
    return mask.find() ? new BigInteger(mask.group(1).replace(",", ""), 16) : BigInteger.ZERO;
  }

  /// Returns an empty string for an unreadable file, so that such a host never looks idle.
  private String readText(String path) {
    try {
      return new String(files.read(path), StandardCharsets.US_ASCII);
    } catch (IOException unreadable) {
      return "";
    }
  }
}
