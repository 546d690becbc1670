package io.coxswain.tools.importer;

import io.coxswain.api.migration.ImportReport;
import io.coxswain.api.migration.Switch;
import io.coxswain.client.Connection;
import io.coxswain.tools.process.Worker;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;

/// Runs one import on two threads. One receives etcd's changes. The other saves the snapshot,
/// forwards the changes and performs the switchover.
public final class Importer {
  private static final Duration IDLE = Duration.ofMillis(20);
  private static final Duration WAITING = Duration.ofMillis(500);
  private static final Duration RECONCILE_EVERY = Duration.ofSeconds(2);

  /// The interval between calls of [Feed#syncMetadata] grows by this multiple of the last call's
  /// duration, so that etcd is polled less often if it has many leases.
  private static final int COOLDOWN_FACTOR = 4;

  /// The maximum backoff after a failure. It is short because etcd may be fenced meanwhile.
  private static final Duration PAUSE_MAX = Duration.ofSeconds(2);

  private final EtcdApiClient etcd;
  private final Target target;
  private final Feed feed;
  private final FirstSnapshot snapshot;
  private final Switchover switchover;
  private final List<Worker> workers =
      List.of(
          new Worker(this::stepReceiver, PAUSE_MAX), new Worker(this::stepForwarder, PAUSE_MAX));
  private final AtomicReference<Optional<String>> requested =
      new AtomicReference<>(Optional.empty());
  private volatile ImportReport revisions = ImportReport.getDefaultInstance();
  private final CountDownLatch stop = new CountDownLatch(1);
  private volatile boolean targetOpen;
  private volatile boolean leftEtcd;
  private long reconcileAtNanos = System.nanoTime();

  public Importer(
      EtcdApiClient etcd, Target target, Feed feed, FirstSnapshot snapshot, Journal journal)
      throws IOException {
    this.etcd = etcd;
    this.target = target;
    this.feed = feed;
    this.snapshot = snapshot;
    this.switchover = new Switchover(etcd, target, feed, journal);
    this.targetOpen = switchover.lastAttempt().getStep() == Switch.Step.SUCCEEDED;
  }

  /// @param fatal called when an error terminates a worker thread
  public void start(Thread.UncaughtExceptionHandler fatal) {
    workers.forEach(worker -> worker.start(stop, fatal));
  }

  /// Stops the workers, and resolves a switchover in progress so that etcd is not left fenced.
  public void stop() {
    stop.countDown();
    if (switchover.isInProgress()) {
      var _ = workers.getLast().step();
    }
  }

  /// Requests one switchover attempt. Each name is attempted at most once.
  public void requestSwitchover(String name) {
    requested.set(Optional.of(name));
  }

  private Duration stepReceiver() throws IOException {
    if (!targetOpen) {
      return feed.receive();
    }
    if (!leftEtcd) {
      feed.detachFromEtcd();
      leftEtcd = true;
    }
    return WAITING;
  }

  private Duration stepForwarder() throws IOException {
    switchover.completeOrRollBack();
    Optional<String> request = Objects.requireNonNull(requested.getAndSet(Optional.empty()));
    if (request.isPresent()
        && !targetOpen
        && switchover.lastAttempt().getStep() != Switch.Step.SUCCEEDED) {
      switchover.attempt(request.get());
      switchover.completeOrRollBack();
    }
    if (targetOpen || !prepareTarget()) {
      return WAITING;
    }
    boolean more = feed.forward(target);
    if (System.nanoTime() - reconcileAtNanos >= 0) {
      long began = System.nanoTime();
      switchover.unfenceAfterFailedAttempt();
      revisions =
          ImportReport.newBuilder()
              .setTargetRevision(target.remote().status().getHeader().getRevision())
              .setSourceRevision(etcd.status().getHeader().getRevision())
              .build();
      feed.syncMetadata(target);
      reconcileAtNanos =
          System.nanoTime()
              + RECONCILE_EVERY.toNanos()
              + COOLDOWN_FACTOR * (System.nanoTime() - began);
    }
    return more ? Duration.ZERO : IDLE;
  }

  /// Returns whether the new cluster accepts imported changes. While it is unreachable and no
  /// snapshot exists, this saves the snapshot to bootstrap it from.
  private boolean prepareTarget() throws IOException {
    try {
      targetOpen = target.acceptsClientWrites();
      return !targetOpen;
    } catch (IOException unreachable) {
      if (snapshot.exists()) {
        throw unreachable;
      }
    }
    if (feed.hasStarted()) {
      var _ = etcd.status();
      snapshot.save(file -> {
        var _ =
            etcd.connection()
                .call(member -> {
                  Connection.saveSnapshot(member, file);
                  return file;
                });
      });
    }
    return false;
  }

  public ImportReport report() {
    ImportReport.Builder report = revisions.toBuilder().setLastSwitch(switchover.lastAttempt());
    workers.stream()
        .flatMap(worker -> worker.problem().stream())
        .map(problem -> problem.getMessage())
        .distinct()
        .forEach(report::addProblems);
    if (leftEtcd) {
      report.setPhase(ImportReport.Phase.FINISHED);
    } else if (targetOpen || report.getTargetRevision() > 0) {
      report.setPhase(ImportReport.Phase.FOLLOWING);
    } else if (snapshot.exists()) {
      report.setPhase(ImportReport.Phase.SNAPSHOT_SAVED);
    }
    return report.build();
  }
}
