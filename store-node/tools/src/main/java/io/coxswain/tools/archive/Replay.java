package io.coxswain.tools.archive;

import com.google.protobuf.ByteString;
import io.coxswain.api.backup.LogBatch;
import io.coxswain.api.backup.Manifest;
import io.coxswain.server.cluster.backup.Replica;
import io.coxswain.tools.archive.SegmentReader.Mismatch;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// Applies segments to a loaded snapshot, and refuses any batch that does not continue the same history.
final class Replay {
  private final Archive archive;
  private final Replica replica;
  private final RecoveryTarget target;
  private final long indexMax;
  private Instant asOf;
  private boolean pastTargetTime;

  /// The digest of the entries up to the replica's index.
  private LogDigest digest;

  /// The incarnation ID, or 0 until a manifest or batch records one.
  private long incarnation;

  /// Whether the replica is past the entry that assigned the incarnation ID. Every later batch must
  /// then record that ID.
  private boolean incarnationAssigned;

  /// @param replica loaded from `base`
  /// @param indexMax the last entry to apply, if the target is not reached before
  Replay(Archive archive, Manifest base, Replica replica, RecoveryTarget target, long indexMax)
      throws IOException {
    if (replica.index() != base.getIndex() || replica.revision() != base.getRevision()) {
      throw new IOException(
          "the manifest of backup %s does not match its snapshot, which is at revision %d; restore another backup"
              .formatted(base.getId(), replica.revision()));
    }
    this.archive = archive;
    this.replica = replica;
    this.target = target;
    this.indexMax = indexMax;
    this.asOf = Times.toInstant(base.getTakenAt());
    this.digest = new LogDigest(base.getPrecedingList());
    this.incarnation = base.getIncarnation();
    this.incarnationAssigned = incarnation != 0;
  }

  /// The time of the replica's state: it contains no later write.
  Instant stateTime() {
    return asOf;
  }

  boolean hasReachedTarget() {
    return pastTargetTime
        || replica.revision() == target.revisionMax()
        || target.time().equals(Optional.of(asOf));
  }

  /// Whether no further entry may be applied.
  boolean isFinished() {
    return pastTargetTime
        || replica.revision() >= target.revisionMax()
        || replica.index() >= indexMax;
  }

  /// @param segment the next segment of an [Archive.Chain]
  void apply(Segment segment) throws IOException {
    apply(segment, (state, entries, _) -> state.apply(entries));
  }

  void apply(Segment segment, LogScan.Applier applier) throws IOException {
    try (SegmentReader reader = archive.open(segment)) {
      while (!isFinished()) {
        LogBatch batch = reader.next();
        if (batch == null) {
          return;
        }
        pastTargetTime = !target.includesTime(batch.getReadAt());
        if (!pastTargetTime) {
          apply(segment, batch, applier);
        }
      }
    } catch (Mismatch mismatch) {
      throw new IOException(
          "the archived Raft log in %s is damaged: %s; restore revision %d or an earlier one"
              .formatted(archive.location(), mismatch.getMessage(), replica.revision()),
          mismatch);
    }
  }

  private void apply(Segment segment, LogBatch batch, LogScan.Applier applier) throws IOException {
    long last = batch.getFirstIndex() + batch.getEntriesCount() - 1;
    if (last > replica.index()) {
      checkIncarnation(segment, batch);
      checkPrecedingDigest(segment, batch);
    }
    while (replica.index() < last && !isFinished()) {
      int from = (int) (replica.index() + 1 - batch.getFirstIndex());
      int to = (int) (Math.min(last, indexMax) + 1 - batch.getFirstIndex());
      List<ByteString> entries = entriesWithinTarget(batch.getEntriesList().subList(from, to));
      long before = replica.revision();
      digest = digest.append(replica.index() + 1, entries);
      applier.apply(replica, entries, Times.toInstant(batch.getReadAt()));
      asOf = Times.toInstant(batch.getReadAt());
      requireNotPastTarget(before);
    }
    if (replica.index() == last
        && batch.getRevision() != 0
        && batch.getRevision() != replica.revision()) {
      throw new IOException(
          "the archived Raft log in %s does not match its snapshot: after entry %d the cluster was at revision %d, but the replay is at %d; restore the backup without a time or revision"
              .formatted(archive.location(), last, batch.getRevision(), replica.revision()));
    }
  }

  /// Returns the leading entries that can be applied without exceeding the target revision, but at
  /// least one. On a standby or during an import, one entry can create many revisions, so this
  /// assumes one revision per byte as an upper bound.
  private List<ByteString> entriesWithinTarget(List<ByteString> entries) {
    long revisionsLeft = target.revisionMax() - replica.revision();
    for (int i = 0; i < entries.size(); i++) {
      revisionsLeft -= entries.get(i).size();
      if (revisionsLeft < 0) {
        return entries.subList(0, Math.max(i, 1));
      }
    }
    return entries;
  }

  private void requireNotPastTarget(long previousRevision) throws IOException {
    if (replica.revision() > target.revisionMax()) {
      throw new IOException(
          "revision %d cannot be restored from %s, because the cluster passed it within one Raft log entry, as a standby or an import does; restore revision %d or %d"
              .formatted(
                  target.revisionMax(), archive.location(), previousRevision, replica.revision()));
    }
  }

  private void checkIncarnation(Segment segment, LogBatch batch) throws Mismatch {
    if (batch.getIncarnation() == 0 && !incarnationAssigned) {
      return;
    }
    if (incarnation != 0 && batch.getIncarnation() != incarnation) {
      throw new Mismatch(segment, "belongs to another incarnation of the cluster");
    }
    incarnation = batch.getIncarnation();
    // Only a batch that has a revision proves that the incarnation ID was already assigned, because
    // the agent had then caught up. A lagging agent can also record the ID on entries from before
    // it was assigned, which happens when the feature level is raised.
    incarnationAssigned |= batch.getRevision() != 0;
  }

  private void checkPrecedingDigest(Segment segment, LogBatch batch) throws Mismatch {
    int applied = (int) (replica.index() + 1 - batch.getFirstIndex());
    LogDigest claimed =
        new LogDigest(batch.getPrecedingList())
            .append(batch.getFirstIndex(), batch.getEntriesList().subList(0, applied));
    if (claimed.contradicts(digest)) {
      throw new Mismatch(
          segment,
          "continues another history of the cluster: the entries before %d differ"
              .formatted(replica.index() + 1));
    }
    digest = digest.selectLonger(claimed);
  }
}
