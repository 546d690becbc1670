package io.coxswain.server.backup;

import com.google.protobuf.ByteString;
import io.coxswain.api.etcd.HashKVResponse;
import io.coxswain.api.mvcc.Event;
import io.coxswain.api.mvcc.KeyValue;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// The state of a snapshot file, loaded as a restore would, outside of any cluster. The backup tools verify and replay on it.
public interface Replica extends Closeable {
  /// Loads snapshot files.
  interface Loader {
    /// @param directory an empty one for the state; the file is not needed afterwards
    Replica load(Path file, Path directory) throws IOException;
  }

  /// The last entry that was applied; 0: the file is not one of ours.
  long index();

  long revision();

  /// As a member would answer; a revision that is compacted stands for the first that is not.
  HashKVResponse hash(long revision);

  /// Visits the current keys of a range in order, until the visitor returns false.
  ///
  /// @param rangeEnd as in etcd's `RangeRequest`
  void visitKeys(ByteString key, ByteString rangeEnd, Predicate<KeyValue> visitor);

  /// Visits the uncompacted changes after a revision, as a watcher would receive them.
  void visitChangesAfter(long revision, Consumer<Event> visitor);

  /// Applies the entries that follow [#index()], as the members did.
  void apply(List<ByteString> entries) throws IOException;

  /// Writes the state as etcd's snapshot file.
  void save(OutputStream file) throws IOException;
}
