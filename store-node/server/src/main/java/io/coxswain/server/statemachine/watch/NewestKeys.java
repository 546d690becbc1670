package io.coxswain.server.statemachine.watch;

import com.google.protobuf.ByteString;
import io.coxswain.server.base.keys.KeyRange;
import io.coxswain.server.storage.mvcc.ChangeCursor;
import io.coxswain.server.storage.mvcc.KvReads;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/// Caches the keys that the store's newest revision has changed, for the [ResumePoint] of each
/// watcher that is created at that revision. Watch lane only.
final class NewestKeys {
  /// Bounds the work per watcher. A transaction has at most this many operations by default.
  private static final int KEYS_MAX = 128;

  private final RevisionRing ring;
  private final PastChanges past;
  private long cachedRevision = -1;

  /// Empty if the keys are too many, or cannot be read.
  private Optional<List<ByteString>> keys = Optional.empty();

  NewestKeys(RevisionRing ring, PastChanges past) {
    this.ring = ring;
    this.past = past;
  }

  /// Returns false only if `revision` has certainly changed no key in `range`.
  boolean mayOverlap(long revision, KeyRange range) {
    if (revision != cachedRevision) {
      List<SharedRevision> recent = ring.read(revision, 1);
      keys = recent.isEmpty() ? readKeys(revision) : keysOf(recent.getFirst());
      cachedRevision = revision;
    }
    return keys.map(known -> known.stream().anyMatch(range::contains)).orElse(true);
  }

  private static Optional<List<ByteString>> keysOf(SharedRevision revision) {
    return revision.size() > KEYS_MAX
        ? Optional.empty()
        : Optional.of(IntStream.range(0, revision.size()).mapToObj(revision::keyAt).toList());
  }

  /// Reads a revision from the store, because the ring is empty after a restart or a snapshot.
  private Optional<List<ByteString>> readKeys(long revision) {
    List<ByteString> found = new ArrayList<>();
    try (ChangeCursor cursor = past.openCursor(revision)) {
      while (found.size() <= KEYS_MAX
          && cursor.next()
          && cursor.change().revision().main() == revision) {
        found.add(cursor.change().keyValue().getKey());
      }
    } catch (KvReads.RevisionCompacted | UncheckedIOException unreadable) {
      return Optional.empty();
    }
    return found.size() > KEYS_MAX ? Optional.empty() : Optional.of(found);
  }
}
