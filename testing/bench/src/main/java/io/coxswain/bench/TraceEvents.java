package io.coxswain.bench;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.coxswain.api.peer.Probe;
import io.coxswain.api.telemetry.HostTelemetry;
import io.coxswain.api.telemetry.Telemetry;
import io.coxswain.raft.RaftStatus;
import io.coxswain.raft.Timing;
import io.coxswain.server.base.platform.SystemFiles;
import io.coxswain.server.base.platform.TcpInfo;
import io.coxswain.server.base.world.Network.Purpose;
import io.coxswain.server.cluster.timing.HostMeter;
import io.coxswain.server.cluster.timing.PeakLog;
import io.netty.channel.Channel;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Queue;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/// Writes one line for each input of a member's meters: the monotonic time, a kind and numbers.
/// Times are in nanoseconds, and shares in thousandths. `testing/bench/traces.py` merges the
/// members' files into a trace, and describes the kinds.
public final class TraceEvents {
  /// A wake-up that is less late is recorded only to keep the kernel's counters current.
  private static final long LATE_NANOS = 5_000_000;

  private static final long COUNTERS_NANOS = 200_000_000;
  private static final long FLUSH_MILLIS = 500;

  /// Lines wait here, so that a thread that has lost its CPU cannot block the others on a lock.
  private static final Queue<String> LINES = new ConcurrentLinkedQueue<>();

  private static final SystemFiles FILES = new SystemFiles();
  private static final HostMeter HOST = new HostMeter(FILES);
  private static final ThreadLocal<Map<Object, Long>> RETRANSMITTED =
      ThreadLocal.withInitial(WeakHashMap::new);

  private static long countersNanos;
  private static long throttledPeriods;

  /// The annotated method runs before the method of the same name in this class of `cluster`.
  @Retention(RetentionPolicy.RUNTIME)
  @interface Before {
    String value();
  }

  private TraceEvents() {}

  static void open(Path file) throws IOException {
    Writer out = Files.newBufferedWriter(file);
    Thread.ofPlatform().daemon().name("trace").start(() -> copyLines(out));
  }

  private static void copyLines(Writer file) {
    try (Writer out = file) {
      while (true) {
        for (String line = LINES.poll(); line != null; line = LINES.poll()) {
          out.write(line);
        }
        out.flush();
        Thread.sleep(FLUSH_MILLIS);
      }
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    }
  }

  @Before("timing/RunQueueMeter")
  public static void onWakeUp(Object meter, long nowNanos, long lateNanos) throws IOException {
    if (lateNanos < LATE_NANOS && nowNanos - countersNanos < COUNTERS_NANOS) {
      return;
    }
    countersNanos = nowNanos;
    String[] schedstat =
        new String(FILES.read("/proc/thread-self/schedstat"), US_ASCII).split(" ", -1);
    if (lateNanos > PeakLog.NOISE.toNanos()) {
      throttledPeriods = HOST.throttledPeriods();
    }
    write(nowNanos, "wake", lateNanos, Long.parseLong(schedstat[1]), throttledPeriods);
  }

  @Before("timing/DiskMeter")
  public static void recordFsync(Object meter, long nanos) {
    write(System.nanoTime(), "fsync", nanos);
  }

  @Before("timing/DiskMeter")
  public static void onSubmitted(Object meter, long sequence) {
    write(System.nanoTime(), "submit", sequence);
  }

  @Before("timing/DiskMeter")
  public static void onPersisted(Object meter, long sequence) {
    write(System.nanoTime(), "persist", sequence);
  }

  @Before("timing/StallLog")
  public static void onQuorumResponse(Object log, long nowNanos, long delayNanos) {
    if (delayNanos > PeakLog.NOISE.toNanos()) {
      write(nowNanos, "quorum", delayNanos);
    }
  }

  @Before("peer/LinkMeter")
  public static void markUp(Object meter, long nowNanos) {
    write(nowNanos, "up", peer(meter));
  }

  @Before("peer/LinkMeter")
  public static void markDown(Object meter) {
    write(System.nanoTime(), "down", peer(meter));
  }

  @Before("peer/LinkMeter")
  public static void recordRetransmissions(Object meter, long nowNanos, long segments) {
    if (segments > 0) {
      write(nowNanos, "lost", peer(meter), segments);
    }
  }

  @Before("peer/LinkMeter")
  public static void recordTcpInfo(Object meter, long nowNanos, TcpInfo kernel, boolean direct) {
    write(
        nowNanos,
        "tcp",
        peer(meter),
        1000 * kernel.roundTripMicros(),
        1000 * kernel.variationMicros(),
        1000 * kernel.minimumMicros(),
        1000 * kernel.rtoMicros(),
        kernel.retransmitted(),
        kernel.duplicates(),
        direct ? 1 : 0);
  }

  @Before("peer/LinkConnection")
  public static void onProbeEcho(Object connection, Probe echo, long nowNanos) {
    if (field(connection, "purpose") == Purpose.CONTROL) {
      write(
          nowNanos,
          "echo",
          peer(field(connection, "link")),
          echo.getEchoNanos(),
          echo.getEchoHeldNanos(),
          echo.getSettling() ? 1 : 0,
          1_000_000 * (echo.getUnixMillis() - System.currentTimeMillis()));
    }
  }

  @Before("peer/IncomingStream")
  public static void echoProbe(Object stream, Probe probe, long arrivedNanos) {
    if (field(stream, "purpose") != Purpose.CONTROL) {
      return;
    }
    write(arrivedNanos, "probe", peer(stream), probe.getSentNanos());
    Object replies = field(stream, "replies");
    if (replies.getClass().getSimpleName().equals("IncomingFrames")) {
      TcpInfo kernel = TcpInfo.of((Channel) field(replies, "channel")).orElse(TcpInfo.NONE);
      Long counters = kernel.retransmitted() + kernel.duplicates();
      if (!counters.equals(RETRANSMITTED.get().put(stream, counters))) {
        write(arrivedNanos, "resent", peer(stream), kernel.retransmitted(), kernel.duplicates());
      }
    }
  }

  @Before("tuning/PeerTelemetry")
  public static void add(Object peers, long member, long requestedNanos, Telemetry telemetry) {
    write(System.nanoTime(), "report", member, requestedNanos, telemetry.getUptimeMillis());
  }

  @Before("tuning/TuningHistory")
  public static void record(Object history, RaftStatus status, Telemetry own) {
    long now = System.nanoTime();
    HostTelemetry host = own.getHost();
    write(
        now,
        "host",
        thousandths(host.getThrottledShare()),
        thousandths(host.getLimitCores()),
        thousandths(host.getStealShare()),
        thousandths(host.getCpuPressure()),
        thousandths(host.getHostCpuPressure()));
    Timing timing = status.timing().current();
    write(
        now,
        "round",
        status.id(),
        status.leader(),
        status.term(),
        timing.epoch(),
        timing.heartbeatNanos(),
        timing.electionNanos(),
        timing.jitterNanos(),
        own.getUptimeMillis(),
        own.getSettling() ? 1 : 0,
        Math.round(1e6 * own.getQueues().getConsensusMillis()),
        Math.min(status.commit(), status.persisted()),
        status.applied());
  }

  private static long thousandths(double value) {
    return Math.round(1000 * value);
  }

  private static long peer(Object owner) {
    return (Long) field(owner, "peer");
  }

  private static Object field(Object owner, String name) {
    try {
      Field field = owner.getClass().getDeclaredField(name);
      field.setAccessible(true);
      return field.get(owner);
    } catch (ReflectiveOperationException renamed) {
      throw new LinkageError("update TraceEvents, because a field has changed", renamed);
    }
  }

  private static void write(long nanos, String kind, long... values) {
    LINES.add(
        LongStream.of(values)
            .mapToObj(Long::toString)
            .collect(Collectors.joining(" ", nanos + " " + kind + " ", "\n")));
  }
}
