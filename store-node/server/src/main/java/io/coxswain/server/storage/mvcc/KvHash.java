package io.coxswain.server.storage.mvcc;

import com.google.protobuf.ByteString;
import io.coxswain.server.base.keys.KeyRange;
import io.coxswain.server.base.world.ProgressMilestones;
import io.coxswain.server.base.world.StateStore;
import io.coxswain.server.base.world.StateStore.Cursor;
import io.coxswain.server.base.world.StateStore.Family;
import io.coxswain.server.storage.mvcc.KeysAtRevision.OfIndex;
import io.coxswain.server.storage.mvcc.index.KeyMeta;
import io.coxswain.server.storage.mvcc.index.Revision;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.zip.CRC32C;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Computes HashKV as etcd defines it (server/storage/mvcc/hash.go): a CRC-32C of the bucket name
/// `key`, followed by the history key and stored message of each record up to a revision.
///
/// A record at or below the compacted revision is included only if it is the key's current version
/// at both the compacted and the hashed revision. If no key exists at the hashed revision, it is
/// enough that the record is current at the compacted revision, because etcd skips the other check
/// when it has no keys to keep. Tombstones at or below the compacted revision are never included.
/// The hash therefore does not depend on how many compacted records have been deleted.
final class KvHash {
  private static final Logger LOG = LoggerFactory.getLogger(KvHash.class);

  private final StateStore.View view;
  private final PublishedKvState published;
  private final long revision;
  private final boolean noLiveKeys;
  private byte[] buffer = {};

  /// @param view must be at least as new as `published`, and contain every record visible to it
  KvHash(StateStore.View view, PublishedKvState published, long revision) {
    this.view = view;
    this.published = published;
    this.revision = revision;
    this.noLiveKeys = keysAt(revision).visit(KeyRange.ALL, _ -> false);
  }

  int compute() {
    ProgressMilestones progress = ProgressMilestones.ofRecords();
    CRC32C crc = new CRC32C();
    crc.update("key".getBytes(StandardCharsets.US_ASCII));
    Optional<byte[]> end = Optional.of(HistoryKey.firstKeyOf(revision + 1));
    try (Cursor cursor = view.scanUncached(Family.HISTORY, HistoryKey.firstKeyOf(0), end)) {
      while (cursor.next()) {
        if (progress.addWork(1)) {
          LOG.atInfo()
              .addKeyValue("revision", HistoryKey.decode(cursor.key()).revision().main())
              .addKeyValue("target-revision", revision)
              .log("still hashing the history");
        }
        HistoryRecord record = readRecord(cursor);
        if (isIncluded(HistoryKey.decode(cursor.key()), record)) {
          crc.update(cursor.key());
          record.addMessageTo(crc);
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read the history", e);
    }
    return (int) crc.getValue();
  }

  /// Reads every record into the same buffer, so that hashing a large store creates little garbage.
  private HistoryRecord readRecord(Cursor cursor) {
    int length = cursor.copyValueInto(buffer);
    if (length > buffer.length) {
      buffer = cursor.value();
    }
    return HistoryRecord.decode(buffer, length);
  }

  private boolean isIncluded(HistoryKey at, HistoryRecord record) {
    if (at.revision().main() > published.compacted() || record.isRevisionMarker()) {
      return true;
    }
    if (at.tombstone()) {
      return false;
    }
    byte[] key = record.key();
    KeyMeta latest = published.keys().get(key);
    if (latest != null && latest.modRevision().equals(at.revision())) {
      // The record is the key's latest version, so it was current at both the compacted and the
      // hashed revision.
      return true;
    }
    return isCurrentAt(published.compacted(), key, at.revision())
        && (noLiveKeys || isCurrentAt(revision, key, at.revision()));
  }

  private boolean isCurrentAt(long mainRevision, byte[] key, Revision modified) {
    return !keysAt(mainRevision)
        .visit(
            KeyRange.ofKey(ByteString.copyFrom(key)),
            row -> !row.meta().modRevision().equals(modified));
  }

  private KeysAtRevision keysAt(long mainRevision) {
    return mainRevision == published.revision()
        ? new KeysAtRevision.OfTree(published.keys())
        : new OfIndex(view, mainRevision);
  }
}
