package io.coxswain.tools.agent;

import io.coxswain.api.backup.AgentReport;
import io.coxswain.api.backup.Manifest;
import io.coxswain.api.backup.Problem;
import io.coxswain.api.etcd.HashKVResponse;
import io.coxswain.api.retry.Backoff;
import io.coxswain.client.Failures;
import io.coxswain.tools.archive.ChainReplay;
import io.coxswain.tools.archive.Times;
import io.coxswain.tools.storage.StorageFailure;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Replays the newest snapshot and the Raft log after it, and compares the result with the
/// cluster's `HashKV`. One thread calls [#step]; any thread may call [#fillReport].
///
/// Verification runs when the agent starts, shortly before each scheduled snapshot (when the log to
/// replay is longest), and at least daily.
final class ChainVerifier {
  private static final Logger LOG = LoggerFactory.getLogger(ChainVerifier.class);
  private static final Duration INTERVAL_MIN = Duration.ofMinutes(30);
  private static final Duration INTERVAL_MAX = Duration.ofDays(1);

  /// Verification runs in the last tenth of the interval between two scheduled snapshots.
  private static final int SCHEDULE_PARTS = 10;

  private static final Duration RETRY_AFTER = Duration.ofMinutes(1);

  /// The backoff after a failed verification. It is long enough for users and alerts to notice the
  /// problem, which the next snapshot usually repairs.
  private static final Backoff AFTER_FAILURE =
      new Backoff(Duration.ofMinutes(10), Duration.ofHours(6));

  /// A problem is reported after this many consecutive inconclusive attempts.
  private static final int INCONCLUSIVE_MAX = 3;

  private final Agent.Parts parts;
  private final Policy policy;
  private final HistoryGuard guard;
  private final ChainReplay replay;
  private final LogShipper shipper;
  private final SnapshotTaker snapshots;
  private final AtomicLong failures;
  private volatile @Nullable Instant verifiedAt;
  private volatile @Nullable Problem problem;
  private @Nullable Attempt attempt;
  private Instant notBefore = Instant.EPOCH;
  private boolean unfinished = true;
  private int failedInARow;
  private int inconclusiveInARow;

  /// A verification that has the cluster's hash and waits until the log is archived up to its
  /// index.
  private record Attempt(Manifest base, BackupSource.Hash cluster) {}

  ChainVerifier(
      Agent.Parts parts,
      Policy policy,
      ArchiveChooser.Choice choice,
      LogShipper shipper,
      SnapshotTaker snapshots,
      AtomicLong failures) {
    this.parts = parts;
    this.policy = policy;
    this.guard = choice.guard();
    this.replay = new ChainReplay(choice.archive(), parts.replicas(), parts.scratch());
    this.shipper = shipper;
    this.snapshots = snapshots;
    this.failures = failures;
  }

  void fillReport(AgentReport.Builder report) {
    Optional.ofNullable(verifiedAt).map(Times::toTimestamp).ifPresent(report::setChainVerifiedAt);
    Optional.ofNullable(problem).ifPresent(report::addProblems);
  }

  void step() throws IOException {
    Manifest base = snapshots.baseSnapshotForLog().orElse(null);
    if (base == null || (attempt != null && !attempt.base().equals(base))) {
      attempt = null;
    }
    if (base != null && attempt == null && isVerificationDue(base)) {
      beginAttempt(base);
    }
    Attempt ready = attempt;
    if (ready != null && shipper.storedIndex() >= ready.cluster().index()) {
      attempt = null;
      verify(ready.base(), ready.cluster());
    }
  }

  private boolean isVerificationDue(Manifest base) {
    Instant now = parts.clock().instant();
    Instant last = verifiedAt;
    if (now.isBefore(notBefore)) {
      return false;
    }
    if (unfinished || last == null) {
      return true;
    }
    Instant began = Times.toInstant(base.getBeganAt());
    Instant next = policy.schedule().after(began);
    Instant late = next.minus(Duration.between(began, next).dividedBy(SCHEDULE_PARTS));
    return (last.isBefore(late) && !now.isBefore(late)) || !now.isBefore(last.plus(INTERVAL_MAX));
  }

  private void beginAttempt(Manifest base) throws IOException {
    unfinished = true;
    notBefore = parts.clock().instant().plus(RETRY_AFTER);
    try {
      BackupSource.Hash cluster = parts.source().hashKeys();
      var _ = guard.checkHistory();
      attempt = new Attempt(base, cluster);
    } catch (StatusRuntimeException membersFailed) {
      recordInconclusive(Problem.Kind.MEMBERS, Failures.describe(membersFailed));
    }
  }

  private void verify(Manifest base, BackupSource.Hash cluster) {
    try {
      Optional<HashKVResponse> found =
          replay.hashAt(base, cluster.index(), snapshots::needsUrgentSnapshot);
      if (found.isPresent()) {
        compareHashes(base, found.get(), cluster.keys());
      }
    } catch (StorageFailure storageFailed) {
      recordInconclusive(Problem.Kind.STORAGE, Failures.describe(storageFailed));
    } catch (IOException | RuntimeException unusable) {
      recordFailure(base, Failures.describe(unusable));
    }
  }

  private void compareHashes(Manifest base, HashKVResponse replayed, HashKVResponse cluster) {
    boolean sameRevision = replayed.getHashRevision() == cluster.getHashRevision();
    if (sameRevision && replayed.getCompactRevision() < cluster.getCompactRevision()) {
      recordInconclusive(
          Problem.Kind.OTHER, "the cluster was compacted while it computed its hash");
    } else if (!sameRevision || replayed.getHash() != cluster.getHash()) {
      recordFailure(
          base,
          "the replayed state differs from the cluster's at revision %d; compare the members with etcdctl endpoint hashkv"
              .formatted(cluster.getHashRevision()));
    } else {
      Instant now = parts.clock().instant();
      verifiedAt = now;
      notBefore = now.plus(INTERVAL_MIN);
      problem = null;
      unfinished = false;
      failedInARow = 0;
      inconclusiveInARow = 0;
      LOG.atInfo()
          .addKeyValue("backup", base.getId())
          .addKeyValue("revision", cluster.getHashRevision())
          .log("verified a backup and the Raft log after it against the cluster's hash");
    }
  }

  private void recordFailure(Manifest base, String cause) {
    snapshots.markVerificationFailed(base);
    notBefore = parts.clock().instant().plus(AFTER_FAILURE.after(++failedInARow));
    reportProblem(
        Problem.Kind.OTHER,
        "backup %s and the Raft log after it failed verification, so the agent takes a new snapshot: %s"
            .formatted(base.getId(), cause));
  }

  private void recordInconclusive(Problem.Kind kind, String cause) {
    // Do not report unreachable members here. The log shipper already reports them, and clears its
    // report as soon as they respond again.
    boolean outage = kind == Problem.Kind.MEMBERS && !guard.lastReadSucceeded();
    if (!outage && ++inconclusiveInARow >= INCONCLUSIVE_MAX) {
      notBefore = parts.clock().instant().plus(AFTER_FAILURE.first());
      reportProblem(
          kind, "the newest backup and the Raft log after it cannot be verified: " + cause);
    }
  }

  private void reportProblem(Problem.Kind kind, String message) {
    failures.incrementAndGet();
    problem = Problem.newBuilder().setKind(kind).setMessage(message).build();
    LOG.atWarn().addKeyValue("reason", message).log("the verification of a backup failed");
  }
}
