package io.coxswain.server.cluster.state;

import java.io.IOException;

/// Verifies a received snapshot before it replaces any local data. The transfer's checksums cover
/// only the bytes sent, so they miss corruption on the sender's disk.
public interface SnapshotCheck {
  /// @throws IOException if the snapshot is corrupt or unreadable
  void verify(String directory) throws IOException;
}
