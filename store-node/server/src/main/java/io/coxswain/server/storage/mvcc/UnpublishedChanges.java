package io.coxswain.server.storage.mvcc;

import io.coxswain.api.mvcc.KeyValue;
import io.coxswain.server.storage.mvcc.index.KeyMeta;
import io.coxswain.server.storage.mvcc.index.KeyTree;
import io.coxswain.server.storage.mvcc.index.KeyTreeEditor;
import io.coxswain.server.storage.mvcc.index.Revision;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/// The changes applied since the last publish. They may not be in the state store yet, so the
/// applier reads them from here. The batch size bounds their memory. Not thread-safe.
final class UnpublishedChanges {

  /// A pending change of one key, with the data needed to undo it.
  static final class Entry {
    private final Revision revision;
    private final byte[] key;
    private final @Nullable KeyMeta before;
    private final long supersededBytes;

    /// @param before the key's previous metadata; null if the key did not exist
    /// @param supersededBytes the counter after this change
    Entry(Revision revision, byte[] key, @Nullable KeyMeta before, long supersededBytes) {
      this.revision = revision;
      this.key = key;
      this.before = before;
      this.supersededBytes = supersededBytes;
    }
  }

  private final List<Entry> entries = new ArrayList<>();
  private final Map<Revision, KeyValue> values = new HashMap<>();

  void add(Entry entry, KeyValue stored) {
    entries.add(entry);
    values.put(entry.revision, stored);
  }

  @Nullable KeyValue value(Revision revision) {
    return values.get(revision);
  }

  /// Returns the superseded-bytes counter after a revision; empty if it has no pending change.
  OptionalLong supersededBytesAt(long mainRevision) {
    for (Entry entry : entries.reversed()) {
      if (entry.revision.main() == mainRevision) {
        return OptionalLong.of(entry.supersededBytes);
      }
    }
    return OptionalLong.empty();
  }

  /// Returns the tree at an earlier revision. All changes after that revision must be pending.
  KeyTree rewind(KeyTree current, long revision) {
    KeyTreeEditor editor = new KeyTreeEditor(current);
    for (Entry entry : entries.reversed()) {
      if (entry.revision.main() <= revision) {
        break;
      }
      if (entry.before == null) {
        editor.remove(entry.key);
      } else {
        editor.put(entry.key, entry.before);
      }
    }
    return editor.snapshot();
  }

  /// Clears the pending changes, after they have been written to the state store.
  ///
  /// @param history caches the values, which are likely to be read soon
  void drainTo(History history) {
    for (Entry entry : entries) {
      KeyValue value = values.get(entry.revision);
      if (value != null && value.getVersion() > 0) {
        history.addToCache(entry.revision, value);
      }
    }
    entries.clear();
    values.clear();
  }
}
