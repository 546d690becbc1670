package io.coxswain.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.coxswain.harness.Poller;
import io.coxswain.server.base.config.WarmUpMode;
import io.coxswain.server.base.platform.SystemFiles;
import io.coxswain.server.limits.memory.Ledger;
import io.coxswain.server.limits.memory.MemoryPlan;
import io.coxswain.server.node.warmup.Load;
import io.coxswain.server.node.warmup.ScratchCluster;
import io.coxswain.server.node.warmup.SystemLoad;
import io.coxswain.server.node.warmup.WarmUp;
import io.coxswain.server.node.warmup.WarmUpPlan;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/// The warm-up with real scratch members, inside this JVM.
class WarmUpIT {
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  @TempDir Path parent;
  private final ThreadGroup threads = new ThreadGroup("warm-up test");
  private final AtomicBoolean running = new AtomicBoolean();
  private final List<ILoggingEvent> logged = new CopyOnWriteArrayList<>();

  @Test
  void servesItsWorkloadPrivatelyAndSilently() throws Exception {
    List<WeakReference<?>> members = new CopyOnWriteArrayList<>();
    List<Integer> bytesToOthers = new CopyOnWriteArrayList<>();
    run((flags, preregistered, resources, failed) -> {
      Future<?> ready = StoreNode.startScratchMember(flags, preregistered, resources, failed);
      members.add(new WeakReference<>(ready));
      assertThat(running).isTrue();
      for (String flag : flags) {
        if (flag.startsWith("--listen-")) {
          for (String url : flag.replaceFirst(".*=", "").split(",", -1)) {
            bytesToOthers.add(bytesToAnotherProcess(URI.create(url)));
          }
        }
      }
      return ready;
    });

    assertThat(results())
        .singleElement()
        .asString()
        .matches("JIT warm-up finished.*requests=.\\d{3}.*");
    assertThat(bytesToOthers)
        .as("three ports at three starts and a restart")
        .hasSize(12)
        .containsOnly(0);
    // Each member holds the future of its readiness.
    new Poller(List.of(), PATIENCE, Duration.ofSeconds(1))
        .until(
            "the scratch members are garbage",
            () -> {
              System.gc();
              return members.stream().allMatch(member -> member.refersTo(null));
            });
  }

  @Test
  void aFailedScratchMemberEndsOnlyTheWarmUp() throws Exception {
    run((flags, preregistered, resources, failed) -> {
      Future<?> ready = StoreNode.startScratchMember(flags, preregistered, resources, failed);
      failed.accept(new IOException("no space left"));
      return ready;
    });

    assertThat(results())
        .singleElement()
        .asString()
        .contains("JIT warm-up failed", "no space left");
  }

  @Test
  void aMemberThatWasBusyThroughoutWarmsUpLate() throws Exception {
    run(WarmUpMode.IDLE, new BusyAtFirst(), StoreNode::startScratchMember);

    assertThat(results())
        .singleElement()
        .asString()
        .matches("JIT warm-up finished.*requests=.\\d{3}.*");
  }

  /// A host that is under CPU pressure at the first two readings, and idle afterwards.
  private static final class BusyAtFirst implements Load {
    private int readings;

    @Override
    public double cpuPressure() {
      return ++readings <= 2 ? 1 : 0;
    }

    @Override
    public long idleNanos() {
      return System.nanoTime();
    }

    @Override
    public long requestCount() {
      return 0;
    }

    @Override
    public boolean usesC2() {
      return true;
    }

    @Override
    public boolean isSick() {
      return false;
    }

    @Override
    public boolean hasSpareHeap() {
      return true;
    }

    @Override
    public boolean hasSpareThreadsAndFiles() {
      return true;
    }

    @Override
    public long cpuNanos() {
      return 0;
    }

    @Override
    public double cpuLimitCores() {
      return 0;
    }

    @Override
    public long throttledPeriods() {
      return 0;
    }
  }

  private List<String> results() {
    return logged.stream().map(event -> event.getMessage() + event.getKeyValuePairs()).toList();
  }

  /// An open port responds to the HTTP/2 preface with its settings.
  private static int bytesToAnotherProcess(URI url) throws IOException {
    String script =
        "exec 3<>/dev/tcp/$0/$1 || echo refused; printf 'PRI * HTTP/2.0\\r\\n\\r\\nSM\\r\\n\\r\\n'"
            + " >&3; head -c 1 <&3";
    return new ProcessBuilder("bash", "-c", script, url.getHost(), String.valueOf(url.getPort()))
        .start()
        .getInputStream()
        .readAllBytes()
        .length;
  }

  private void run(ScratchCluster.Starter starter) throws Exception {
    run(
        WarmUpMode.TRAINING,
        new SystemLoad(
            new SystemFiles(), () -> 0, () -> false, () -> 0, new Ledger(MemoryPlan.DEFAULT)),
        starter);
  }

  /// Runs one round and a failover, and checks that nothing is left.
  private void run(WarmUpMode mode, Load load, ScratchCluster.Starter starter) throws Exception {
    WarmUp warmUp =
        new WarmUp(
            new WarmUpPlan(
                mode,
                List.of(new ScratchCluster.Transport(false, false)),
                parent,
                1,
                Duration.ZERO,
                PATIENCE),
            load,
            starter,
            running);
    Logger logger = (Logger) LoggerFactory.getLogger("io.coxswain");
    Level before = logger.getLevel();
    AppenderBase<ILoggingEvent> appender =
        new AppenderBase<>() {
          @Override
          protected void append(ILoggingEvent event) {
            if (threads.parentOf(Thread.currentThread().getThreadGroup())) {
              logged.add(event);
            }
          }
        };
    appender.addFilter(new LogSetup.MuteFilter());
    appender.start();
    logger.addAppender(appender);
    logger.setLevel(Level.INFO);
    try {
      Thread.ofPlatform().group(threads).start(warmUp::run).join();
    } finally {
      logger.setLevel(before);
      logger.detachAppender(appender);
    }
    assertNothingIsLeft();
  }

  private void assertNothingIsLeft() throws Exception {
    assertThat(running).isFalse();
    assertThat(parent).isEmptyDirectory();
    for (Thread thread : Thread.getAllStackTraces().keySet()) {
      boolean shared = thread.getName().matches("(grpc-|globalEventExecutor|ForkJoinPool).*");
      if (threads.equals(thread.getThreadGroup()) && !shared) {
        assertThat(thread.join(PATIENCE)).as("%s has ended", thread).isTrue();
      }
    }
    Process openFiles =
        new ProcessBuilder("ls", "-l", "/proc/" + ProcessHandle.current().pid() + "/fd").start();
    assertThat(openFiles.inputReader(StandardCharsets.UTF_8).lines())
        .isNotEmpty()
        .noneMatch(line -> line.contains(parent.toString()));
  }
}
