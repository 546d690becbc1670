package io.coxswain.server.storage.mvcc;

import java.util.ArrayList;
import java.util.List;

/// Tracks the scans that clients read at their own pace, so that they can be closed by force. An
/// open scan prevents the store from closing, and closing must not wait for clients. Thread-safe.
final class OpenScans {
  private final List<Scan> open = new ArrayList<>();
  private boolean closed;

  /// @throws RangeScan.StateReplaced after [#closeAll()]; the scan is then closed
  synchronized <S extends Scan> S add(S scan) {
    if (closed) {
      scan.close();
      throw new RangeScan.StateReplaced();
    }
    open.removeIf(Scan::isClosed);
    open.add(scan);
    return scan;
  }

  /// Closes all open scans and rejects new ones.
  synchronized void closeAll() {
    closed = true;
    open.forEach(Scan::close);
    open.clear();
  }
}
