package io.coxswain.server.storage.mvcc;

import io.coxswain.server.storage.mvcc.index.Revision;
import io.coxswain.server.storage.mvcc.index.Varints;
import org.jspecify.annotations.Nullable;

/// The revisions and size totals of the MVCC store. They are one record of the `META` family,
/// written with every batch that changes them.
///
/// @param revision the current revision; 1 for a new store, as in etcd
/// @param compacted the compacted revision; -1 if never compacted, as in etcd
/// @param sweptTo the position at which the deletion of compacted records resumes
/// @param writtenBytes the total size of all records ever written
/// @param supersededBytes the total size of all records ever replaced, and of all tombstones
/// @param compactedBytes the value of `supersededBytes` at the compacted revision
record Counters(
    long revision,
    long compacted,
    Revision sweptTo,
    long writtenBytes,
    long supersededBytes,
    long compactedBytes) {

  static final Counters INITIAL = new Counters(1, -1, Revision.NONE, 0, 0, 0);

  /// The key of the counters in the `META` family.
  private static final byte[] KEY = {'m', 'v', 'c', 'c'};

  static byte[] key() {
    return KEY.clone();
  }

  byte[] encode() {
    return new Varints(64)
        .writeLong(revision)
        .writeLong(compacted)
        .writeLong(sweptTo.main())
        .writeLong(sweptTo.sub())
        .writeLong(writtenBytes)
        .writeLong(supersededBytes)
        .writeLong(compactedBytes)
        .toBytes();
  }

  /// @param encoded null if the store has no counters yet
  static Counters decode(byte @Nullable [] encoded) {
    if (encoded == null) {
      return INITIAL;
    }
    Varints.Reader in = new Varints.Reader(encoded, 0);
    return new Counters(
        in.readLong(),
        in.readLong(),
        new Revision(in.readLong(), in.readLong()),
        in.readLong(),
        in.readLong(),
        in.readLong());
  }

  /// Returns the size of the records that remain once the last compaction has finished.
  long logicalBytes() {
    return writtenBytes - compactedBytes;
  }

  /// Whether all compacted records have been deleted.
  boolean isCompactionFinished() {
    return sweptTo.main() > compacted;
  }

  /// Returns the counters after one more record is written.
  ///
  /// @param recordBytes the size of the record, including its history key
  /// @param superseded the size of the records that it supersedes
  Counters plusRecord(long recordBytes, long superseded) {
    return new Counters(
        revision,
        compacted,
        sweptTo,
        writtenBytes + recordBytes,
        supersededBytes + superseded,
        compactedBytes);
  }

  Counters withRevision(long newRevision) {
    return new Counters(
        newRevision, compacted, sweptTo, writtenBytes, supersededBytes, compactedBytes);
  }

  /// Returns the counters after a compaction. If the previous sweep has finished, the next one
  /// starts at the previous compacted revision, to delete the tombstones that were kept there.
  Counters withCompaction(long newCompacted, long newCompactedBytes) {
    Revision sweepFrom = isCompactionFinished() ? new Revision(Math.max(0, compacted), 0) : sweptTo;
    return new Counters(
        revision, newCompacted, sweepFrom, writtenBytes, supersededBytes, newCompactedBytes);
  }

  Counters sweptTo(Revision position) {
    return new Counters(
        revision, compacted, position, writtenBytes, supersededBytes, compactedBytes);
  }
}
