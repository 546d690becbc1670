package io.coxswain.server.cluster.backup;

import io.coxswain.api.error.WireError;
import io.coxswain.api.etcd.HashResponse;
import io.coxswain.api.etcd.SnapshotResponse;
import io.coxswain.raft.Timing;
import io.coxswain.server.base.lane.Lane;
import io.coxswain.server.base.lane.Mailbox;
import io.coxswain.server.base.world.Clock;
import io.coxswain.server.base.world.StateStore;
import io.coxswain.server.statemachine.contract.Exports;
import io.coxswain.server.statemachine.contract.Faults;
import io.coxswain.server.storage.mvcc.Scan;
import io.grpc.Status;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs exports round-robin, each as fast as its client reads. It may block on disk I/O, because no
/// other lane waits for it.
public final class ExportLane implements Lane<Runnable>, Exports {
  private static final Logger LOG = LoggerFactory.getLogger(ExportLane.class);

  /// The limit on concurrent exports. Each holds a few values in memory and pins files of the state
  /// store.
  static final int RUNNING_MAX = 4;

  /// An export is cancelled if its client reads nothing for this long.
  static final Duration STALLED_MAX = Duration.ofMinutes(1);

  private final Mailbox<Runnable> mailbox;
  private final Source source;
  private final Timing configured;
  private final Clock clock;
  private final Pacer pacer;
  private final List<Job> running = new ArrayList<>();

  /// The state that is exported.
  public interface Source {
    /// See [io.coxswain.server.storage.mvcc.MvccStore#scanStore].
    <S extends Scan> S scanStore(Function<StateStore.View, S> reader);
  }

  /// One kind of export.
  interface Work {
    /// Reads one batch or sends one message. Returns true when the export is complete.
    boolean step(StateScan scan) throws IOException;
  }

  private static final class Job {
    final Receiver<?> receiver;
    final Work work;
    final StateScan scan;
    long lastProgressNanos;

    /// Whether the export has ended. An ended export still counts toward `RUNNING_MAX` until its
    /// client has read the buffered messages.
    boolean ended;

    Job(Receiver<?> receiver, Work work, StateScan scan, long nowNanos) {
      this.receiver = receiver;
      this.work = work;
      this.scan = scan;
      this.lastProgressNanos = nowNanos;
    }
  }

  /// @param configured the timeouts to use if the state has no replicated ones
  public ExportLane(
      Mailbox<Runnable> mailbox,
      Source source,
      LongSupplier appliedIndex,
      Timing configured,
      Clock clock) {
    this.mailbox = mailbox;
    this.source = source;
    this.configured = configured;
    this.clock = clock;
    this.pacer = new Pacer(appliedIndex, clock.nanoTime());
  }

  @Override
  public void sendSnapshot(Receiver<SnapshotResponse> receiver) {
    submit(receiver, new SnapshotExport(receiver::send));
  }

  @Override
  public void sendHash(Receiver<HashResponse> receiver) {
    submit(receiver, new StateHash(receiver::send));
  }

  @Override
  public void wake() {
    // The result can be ignored: the offer fails only if a wake-up is already queued.
    mailbox.offerUrgent(() -> {});
  }

  private void submit(Receiver<?> receiver, Work work) {
    if (!mailbox.offer(() -> startExport(receiver, work))) {
      receiver.end(WireError.TOO_MANY_REQUESTS.status());
    }
  }

  private void startExport(Receiver<?> receiver, Work work) {
    running.removeIf(this::closeIfClientGoneOrStalled);
    if (running.size() < RUNNING_MAX) {
      running.add(
          new Job(
              receiver,
              work,
              source.scanStore(view -> new StateScan(view, configured)),
              clock.nanoTime()));
    } else {
      receiver.end(WireError.TOO_MANY_REQUESTS.status());
    }
  }

  @Override
  public void on(Runnable event) {
    event.run();
  }

  @Override
  public void endOfTurn() {
    running.removeIf(this::closeIfClientGoneOrStalled);
    if (pacer.isPaused(clock.nanoTime())) {
      return;
    }
    for (Job job : running) {
      if (!job.ended && job.receiver.isReady()) {
        long began = clock.nanoTime();
        runStep(job)
            .ifPresent(status -> {
              job.ended = true;
              job.scan.close();
              job.receiver.end(status);
            });
        job.lastProgressNanos = clock.nanoTime();
        pacer.recordWork(began, job.lastProgressNanos);
        wake();
      }
    }
  }

  private boolean closeIfClientGoneOrStalled(Job job) {
    if (!job.receiver.isClosed()) {
      if (clock.nanoTime() - job.lastProgressNanos < STALLED_MAX.toNanos()) {
        return false;
      }
      LOG.atWarn()
          .addKeyValue("took-ms", STALLED_MAX.toMillis())
          .log("cancelled a snapshot download because the client stopped reading");
      job.receiver.abort();
    }
    job.scan.close();
    return true;
  }

  /// Runs one step. Returns the final status, or empty if the export continues.
  private static Optional<Status> runStep(Job job) {
    try {
      return job.work.step(job.scan) ? Optional.of(Status.OK) : Optional.empty();
    } catch (IOException unreadable) {
      LOG.atError()
          .addKeyValue("reason", unreadable.getMessage())
          .log("failed to export a snapshot");
      return Optional.of(
          Status.DATA_LOSS.withDescription(
              "this member cannot read its state store; try another member: "
                  + unreadable.getMessage()));
    } catch (RuntimeException failed) {
      return Optional.of(Faults.toStatus(failed));
    }
  }

  @Override
  public long nextDeadlineNanos() {
    if (pacer.pausedUntilNanos() != Long.MAX_VALUE) {
      return pacer.pausedUntilNanos();
    }
    return running.stream()
        .mapToLong(job -> job.lastProgressNanos + STALLED_MAX.toNanos())
        .reduce((one, other) -> one - other < 0 ? one : other)
        .orElse(Long.MAX_VALUE);
  }
}
