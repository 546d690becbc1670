package io.coxswain.tools.importer;

import io.coxswain.api.etcd.StatusResponse;
import io.coxswain.api.migration.ImportResponse;
import java.io.IOException;
import java.time.Duration;

/// A source of etcd's changes. The receiving thread calls [#receive()] and [#detachFromEtcd()], and the
/// forwarding thread calls the other methods.
public interface Feed {
  /// The size limit for the changes in one request to the new cluster.
  int BATCH_BYTES = 256 << 10;

  /// Receives changes into the journal, and returns the delay until the next call.
  Duration receive() throws IOException;

  /// Whether a snapshot may be taken, because the journal will contain every change after it.
  boolean hasStarted();

  /// Forwards the next changes to the new cluster, and returns whether there were any.
  boolean forward(Target target) throws IOException;

  /// Whether the new cluster has all changes that etcd had when it returned `source`.
  boolean hasCaughtUp(ImportResponse target, StatusResponse source);

  /// Copies the state that the feed's changes do not carry. Called every few seconds, and again
  /// after etcd is fenced.
  void syncMetadata(Target target) throws IOException;

  /// Detaches from etcd and undoes the feed's setup there. After the switchover, the receiving
  /// thread calls this instead of [#receive()].
  void detachFromEtcd() throws IOException;

  /// Creates the exception for a failure that no retry can fix.
  static IOException permanentFailure(String reason) {
    return new IOException(
        reason
            + ". Start the import again with a new cluster and an empty importer directory; the"
            + " data in etcd is unchanged");
  }
}
