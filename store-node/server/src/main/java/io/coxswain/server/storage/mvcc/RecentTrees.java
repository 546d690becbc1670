package io.coxswain.server.storage.mvcc;

import com.google.protobuf.ByteString;
import io.coxswain.api.mvcc.KeyValue;
import io.coxswain.server.base.keys.KeyRange;
import io.coxswain.server.base.world.StateStore;
import io.coxswain.server.base.world.StateStore.Cursor;
import io.coxswain.server.base.world.StateStore.Family;
import io.coxswain.server.storage.mvcc.index.IndexBytes;
import io.coxswain.server.storage.mvcc.index.KeyMeta;
import io.coxswain.server.storage.mvcc.index.KeyTree;
import io.coxswain.server.storage.mvcc.index.KeyTreeEditor;
import io.coxswain.server.storage.mvcc.index.Revision;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Reconstructs the key tree of a recent revision by undoing the later changes. It caches the last
/// such tree, because every page of a paginated list reads at the revision of the first page.
/// Thread-safe.
final class RecentTrees {
  /// The maximum number of revisions to undo. Each costs a few microseconds, and makes the cached
  /// tree retain about one more leaf (2 KB).
  static final int REVISIONS_BACK_MAX = 10_000;

  /// The memory limit of the cached tree. It matters when the undone revisions changed many keys or
  /// long keys.
  private static final long BYTES_BACK_MAX = 24L << 20;

  /// The time limit for a reconstruction, as in [ReadCost#nanos()]. Without it, large values or
  /// many changes in one revision could block the reader's thread for seconds.
  private static final long NANOS_MAX = 150_000_000;

  private final History history;
  private final IndexBytes index;
  private volatile @Nullable CachedKeyTree cached;

  /// A cached tree and its revision.
  ///
  /// @param replacedMax the tree is evicted when [IndexBytes#replacedBytes()] exceeds this value
  private record CachedKeyTree(long revision, KeyTree keys, long replacedMax) {}

  /// The newest revision whose reconstruction exceeded a limit. No older revision is tried.
  private volatile long tooCostlyRevision;

  RecentTrees(History history, IndexBytes index) {
    this.history = history;
    this.index = index;
  }

  /// Whether reconstructing the tree is cheaper than scanning the range in the key index on disk.
  boolean isCheaperThanIndex(KeyRange span, long revision, PublishedKvState now) {
    CachedKeyTree last = cached;
    long back = now.revision() - revision;
    return back <= REVISIONS_BACK_MAX
        && revision > tooCostlyRevision
        && (now.keys().count(span) > back || (last != null && last.revision == revision));
  }

  /// Returns the tree of an older revision, or null if that would exceed the memory or time limit.
  ///
  /// @param view must contain the history from `revision` to the revision of `now`
  @Nullable KeyTree treeAt(StateStore.View view, long revision, PublishedKvState now) {
    CachedKeyTree last = cached;
    if (last != null && last.revision == revision) {
      return last.keys;
    }
    CachedKeyTree reconstructed = reconstruct(view, revision, now);
    if (reconstructed == null) {
      tooCostlyRevision = Math.max(tooCostlyRevision, revision);
      return null;
    }
    cached = reconstructed;
    return reconstructed.keys;
  }

  /// Evicts the cached tree if it is too old or retains too much memory.
  void evictIfStale(long revision) {
    CachedKeyTree last = cached;
    if (last != null
        && (revision - last.revision > REVISIONS_BACK_MAX
            || index.replacedBytes() > last.replacedMax)) {
      cached = null;
    }
  }

  private @Nullable CachedKeyTree reconstruct(
      StateStore.View view, long revision, PublishedKvState now) {
    long replacedBefore = index.replacedBytes();
    long bytesLeft = BYTES_BACK_MAX;
    KeyTreeEditor editor = new KeyTreeEditor(now.keys());
    Set<ByteString> seen = new HashSet<>();
    long nanos = 0;
    byte[] from = HistoryKey.firstKeyOf(revision + 1);
    Optional<byte[]> end = Optional.of(HistoryKey.firstKeyOf(now.revision() + 1));
    try (Cursor cursor = view.scan(Family.HISTORY, from, end)) {
      while (cursor.next()) {
        HistoryRecord record = HistoryRecord.decode(cursor.value());
        ByteString key = record.keyValue().getKey();
        bytesLeft -= index.bytesPerChange(key.size());
        if (bytesLeft < 0) {
          return null;
        }
        nanos += ReadCost.nanosOfValue(record.keyValue().getSerializedSize());
        // Undo only the first change of each key after `revision`. That change points back to the
        // record that was current at `revision`.
        if (seen.add(key)) {
          nanos += revertKey(editor, view, key.toByteArray(), record.previousRevision());
        }
        if (nanos > NANOS_MAX) {
          return null;
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read the history", e);
    }
    return new CachedKeyTree(revision, editor.snapshot(), replacedBefore + bytesLeft);
  }

  /// Resets a key in the tree to its record at `previous`, or removes the key if it had none.
  ///
  /// @return the estimated time spent, as in [ReadCost#nanos()]
  private long revertKey(
      KeyTreeEditor editor, StateStore.View view, byte[] key, Revision previous) {
    if (previous.equals(Revision.NONE)) {
      editor.remove(key);
      return 0;
    }
    KeyValue old = history.read(view, previous);
    int bytes = old.getSerializedSize();
    editor.put(
        key,
        new KeyMeta(old.getCreateRevision(), previous, old.getVersion(), old.getLease(), bytes));
    return ReadCost.nanosOfValue(bytes);
  }
}
