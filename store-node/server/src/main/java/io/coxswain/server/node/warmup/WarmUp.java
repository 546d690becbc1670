package io.coxswain.server.node.warmup;

import io.coxswain.server.base.config.NodeConfig;
import io.coxswain.server.base.config.WarmUpMode;
import io.coxswain.server.base.platform.FileDisk;
import io.coxswain.server.base.platform.Jvm;
import io.coxswain.server.base.platform.MutedThreads;
import io.coxswain.server.base.platform.ScratchDirectory;
import io.coxswain.server.base.platform.SystemClock;
import io.coxswain.server.base.world.Clock;
import io.netty.channel.epoll.Epoll;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs the [Workload] on a [ScratchCluster] while the [IdleGate] allows it. No failure of the warm-up reaches the caller.
public final class WarmUp {
  private static final Logger LOG = LoggerFactory.getLogger(WarmUp.class);

  /// The delay before the warm-up. It lets clients reconnect first, and spares short-lived members
  /// the cost.
  private static final Duration DELAY = Duration.ofSeconds(4);

  /// How long a member without [#REQUESTS_MIN] waits for an idle moment. The diagnosis expects every
  /// warm-up to end within three minutes of the start.
  private static final Duration WAIT_MAX = Duration.ofMinutes(2);

  /// Enough requests to have run each kind many times.
  private static final int REQUESTS_MIN = 200;

  private static final Duration START_CHECK = Duration.ofSeconds(1);
  private static final Duration PAUSE = Duration.ofMillis(20);
  private static final int STARTS_MAX = 3;
  private static final long FILE_BYTES_NEEDED = 48L << 20;

  private final WarmUpPlan plan;
  private final Load load;
  private final ScratchCluster.Starter starter;
  private final AtomicBoolean running;
  private final Clock clock = new SystemClock();
  private volatile boolean cancelled;
  private volatile @Nullable ScratchDirectory directory;
  private int starts;
  private int requests;

  /// @param running true while a scratch cluster runs, and while its heap is returned
  public WarmUp(WarmUpPlan plan, Load load, ScratchCluster.Starter starter, AtomicBoolean running) {
    this.plan = plan;
    this.load = load;
    this.starter = starter;
    this.running = running;
  }

  public static WarmUp of(
      NodeConfig config, Load load, ScratchCluster.Starter starter, AtomicBoolean running) {
    return new WarmUp(WarmUpPlan.of(config), load, starter, running);
  }

  /// Blocks until the warm-up has ended, and logs its result.
  public void run() {
    try {
      switch (plan.mode()) {
        case IDLE -> runWhenIdle();
        case TRAINING -> runAotTraining();
        case OFF -> {}
      }
    } catch (InterruptedException stopNow) {
      Thread.currentThread().interrupt();
    } catch (IOException | RuntimeException | Error failure) {
      if (!cancelled) {
        LOG.atWarn()
            .addKeyValue("reason", failure.toString())
            .log("JIT warm-up failed; the member works, but its first requests are slower");
      }
    }
  }

  /// Stops sending requests, and returns immediately. Thread-safe.
  public void cancel() {
    cancelled = true;
  }

  /// Deletes the scratch files without waiting for the scratch cluster to stop. Call it only just
  /// before the process exits. Thread-safe.
  public void deleteFiles() {
    try (ScratchDirectory _ = directory) {
      cancel();
    } catch (IOException _) {
      // The next warm-up on this machine deletes any leftover files.
    }
  }

  private Optional<String> skipReason() {

    if (!Epoll.isAvailable()) {
      return Optional.of("epoll is not available");
    }
    if (load.cpuLimitCores() > 0 && load.cpuLimitCores() < 1) {
      return Optional.of("the CPU limit is below one core, so the compiler would be throttled");
    }
    if (!load.hasSpareHeap()) {
      return Optional.of("too little heap is free");
    }
    if (!load.hasSpareThreadsAndFiles()) {
      return Optional.of("the limit on threads or open files is too low");
    }
    return plan.parent().toFile().canWrite()
        ? Optional.empty()
        : Optional.of(plan.parent() + " is not writable");
  }

  private void runWhenIdle() throws IOException, InterruptedException {
    Thread.sleep(DELAY);
    if (cancelled || !load.usesC2()) {
      return;
    }
    Optional<String> skipReason = skipReason();
    if (skipReason.isPresent()) {
      LOG.atInfo().addKeyValue("reason", skipReason.get()).log("JIT warm-up skipped");
      return;
    }
    try (MutedThreads _ = new MutedThreads()) {
      for (ScratchCluster.Transport transport : plan.transports()) {
        warmUpTransportWhenIdle(transport);
      }
    } finally {
      // Not after each scratch cluster: one stops just when the member needs its CPU.
      if (starts > 0 && !cancelled) {
        shrinkHeap();
      }
    }
    logFinished();
  }

  /// Counts as a part of the warm-up, so that tuning disregards the pauses of its collections.
  private void shrinkHeap() throws IOException, InterruptedException {
    running.set(true);
    try {
      Jvm.shrinkHeap();
    } finally {
      running.set(false);
    }
  }

  private void warmUpTransportWhenIdle(ScratchCluster.Transport transport)
      throws IOException, InterruptedException {
    BooleanSupplier unfinished = newContinueCondition();
    IdleGate gate = new IdleGate(load, clock.nanoTime());
    long giveUpNanos = clock.nanoTime() + WAIT_MAX.toNanos();
    do {
      Thread.sleep(START_CHECK);
      if (!cancelled && gate.mayStart(clock.nanoTime())) {
        runCluster(transport, createPace(gate::currentVerdict), unfinished);
      }
    } while ((unfinished.getAsBoolean() && starts < STARTS_MAX) || awaitsLateRound(giveUpNanos));
  }

  /// A member that was too busy for the warm-up runs a single round when it becomes idle.
  private boolean awaitsLateRound(long giveUpNanos) {
    return !cancelled
        && requests < REQUESTS_MIN
        && starts <= STARTS_MAX
        && clock.nanoTime() - giveUpNanos < 0;
  }

  private void runAotTraining() throws IOException, InterruptedException {
    try (MutedThreads _ = new MutedThreads()) {
      for (ScratchCluster.Transport transport : plan.transports()) {
        int before = requests;
        // When the AOT cache is recorded, ignore the IdleGate's verdict. The gate is called only to
        // get its classes into the cache.
        IdleGate gate = new IdleGate(load, clock.nanoTime());
        Pace pace =
            createPace(now -> {
              var _ = gate.currentVerdict(now);
              return IdleGate.Verdict.RUN;
            });
        runCluster(transport, pace, newContinueCondition());
        if (requests == before) {
          throw new IOException("the scratch cluster served no request in time");
        }
      }
    }
    logFinished();
  }

  private void logFinished() {
    if (!cancelled) {
      LOG.atInfo().addKeyValue("requests", requests).log("JIT warm-up finished");
    }
  }

  /// Returns the loop condition for warming up one transport. The condition becomes false on
  /// cancellation, or once the planned request count or duration is reached, counted from this
  /// call.
  private BooleanSupplier newContinueCondition() {
    long endNanos = clock.nanoTime() + plan.duration().toNanos();
    int goal = requests + plan.requests();
    return () -> !cancelled && requests < goal && clock.nanoTime() - endNanos < 0;
  }

  /// Returns a [Pace] that runs, pauses or stops the workload as `gate` decides. It also stops the
  /// workload once the plan's timeout has elapsed since this call.
  private Pace createPace(LongFunction<IdleGate.Verdict> gate) {
    long deadlineNanos = clock.nanoTime() + plan.timeout().toNanos();
    return () -> awaitGate(gate, deadlineNanos);
  }

  private void runCluster(
      ScratchCluster.Transport transport, Pace pace, BooleanSupplier shouldContinue)
      throws IOException, InterruptedException {
    starts++;
    running.set(true);
    try (ScratchDirectory files = new ScratchDirectory(plan.parent());
        ScratchCluster cluster = new ScratchCluster(starter, files.path(), transport, pace)) {
      directory = files;
      if (new FileDisk(files.path()).freeBytes() < FILE_BYTES_NEEDED) {
        throw new IOException(
            "%s has less than %d MiB free".formatted(plan.parent(), FILE_BYTES_NEEDED >> 20));
      }
      cluster.start();
      Workload workload = new Workload(cluster, () -> requests++);
      workload.runRound();
      workload.failOver();
      while (shouldContinue.getAsBoolean()) {
        workload.runRound();
      }
      if (plan.mode() == WarmUpMode.TRAINING && transport.equals(plan.transports().getLast())) {
        RedirectWorkload.run(cluster);
      }
    } catch (Pace.Stopped _) {
      // Stopping early is harmless: the JIT-compiled code remains, and the caller may start another
      // cluster.
    } finally {
      running.set(false);
    }
  }

  private void awaitGate(LongFunction<IdleGate.Verdict> gate, long deadlineNanos)
      throws InterruptedException {
    while (true) {
      long now = clock.nanoTime();
      IdleGate.Verdict verdict = gate.apply(now);
      if (cancelled || now - deadlineNanos > 0 || verdict == IdleGate.Verdict.STOP) {
        throw new Pace.Stopped();
      }
      if (verdict == IdleGate.Verdict.RUN) {
        return;
      }
      Thread.sleep(PAUSE);
    }
  }
}
