package io.coxswain.tools.agent;

import io.coxswain.api.backup.AgentReport;
import io.coxswain.api.backup.Manifest;
import io.coxswain.tools.archive.Archive;
import io.coxswain.tools.archive.Times;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;

/// Writes snapshots and the Raft log to one archive, until the cluster's history diverges from it.
final class ArchiveWriter {
  final HistoryGuard guard;
  final LogShipper shipper;
  private final Archive archive;
  private final SnapshotTaker snapshots;
  private final ChainVerifier verifier;

  /// The last range of the archived Raft log that could be replayed onto a backup. After a gap in
  /// the log, this range is still reported as restorable until a new snapshot is stored.
  private LogShipper.Coverage lastRestorable = new LogShipper.Coverage(0, Instant.EPOCH);

  ArchiveWriter(
      Agent.Parts parts,
      Policy policy,
      ArchiveChooser.Choice choice,
      CopyOnWriteArrayList<String> requests,
      AtomicLong failedVerifications) {
    this.archive = choice.archive();
    this.guard = choice.guard();
    this.shipper = new LogShipper(guard, archive, parts.scratch(), parts.clock());
    this.snapshots = new SnapshotTaker(parts, policy, choice, shipper, requests);
    this.verifier =
        new ChainVerifier(parts, policy, choice, shipper, snapshots, failedVerifications);
  }

  /// Runs any snapshot and verification that is due, and returns the delay until the next step.
  /// Snapshots and verifications share a thread, so that only one copy of the data is loaded at a
  /// time.
  Duration step() throws IOException {
    guard.requireArchiveNotRefused();
    Duration pause = snapshots.step();
    verifier.step();
    return pause;
  }

  /// Drops a snapshot that is not stored yet. Only the thread that calls [#step] may call this.
  void discardPendingSnapshot() throws IOException {
    snapshots.discardPendingSnapshot();
  }

  synchronized void fillReport(AgentReport.Builder report) {
    report.setLocation(archive.location());
    if (guard.hasRefusedArchive()) {
      return; // The guard rejected this archive, so its backups cannot restore this cluster.
    }
    snapshots.fillReport(report);
    verifier.fillReport(report);
    if (report.getBackupsCount() > 0) {
      Manifest newest = report.getBackupsList().getLast();
      lastRestorable =
          shipper
              .storedCoverage()
              .filter(snapshots::canReplayOntoNewestSnapshot)
              .orElse(lastRestorable);
      Instant began = Times.toInstant(newest.getBeganAt());
      report.setRestorableUntil(
          Times.toTimestamp(
              snapshots.canReplayOntoNewestSnapshot(lastRestorable)
                      && lastRestorable.until().isAfter(began)
                  ? lastRestorable.until()
                  : began));
    }
  }
}
