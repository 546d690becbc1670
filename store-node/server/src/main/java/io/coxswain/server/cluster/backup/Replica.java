package io.coxswain.server.cluster.backup;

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

/// A snapshot's state, loaded as in a restore but outside any cluster. The backup tools use it to
/// verify backups and replay the log.
public interface Replica extends Closeable {
  /// Loads snapshot files.
  interface Loader {
    /// @param directory an empty directory for the state; the file is not needed after loading
    Replica load(Path file, Path directory) throws IOException;
  }

  /// The change of one key.
  ///
  /// @param user empty without authentication, and for a member's own requests
  /// @param request the kind of request that made the change, such as `delete-range`
  record Change(Event event, String user, String request) {}

  /// The index of the last applied entry, or 0 if Coxswain did not write the file.
  long index();

  long revision();

  /// Computes `HashKV` as a member would. For a compacted revision, it uses the oldest available
  /// one.
  HashKVResponse hash(long revision);

  /// Visits the current keys of a range in order, until the visitor returns false.
  ///
  /// @param rangeEnd as in etcd's `RangeRequest`
  void visitKeys(ByteString key, ByteString rangeEnd, Predicate<KeyValue> visitor);

  /// Applies the entries that follow [#index()], as the members did.
  void apply(List<ByteString> entries) throws IOException;

  /// Like [#apply(List)], and reports each change of a key in order.
  ///
  /// @param observer must not throw
  void applyWithObserver(List<ByteString> entries, Consumer<Change> observer) throws IOException;

  /// Writes the state as etcd's snapshot file.
  void save(OutputStream file) throws IOException;
}
