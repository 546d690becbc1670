package io.coxswain.server.mvcc;

import java.util.ArrayList;
import java.util.List;

/// Tracks the scans that clients read at their own pace, so that they can be closed by force. An
/// open scan prevents the store from closing, and closing must not wait for clients. Thread-safe.
final class OpenScans {
  private final List<Scan> open = new ArrayList<>();
  private boolean ended;

  /// @throws RangeScan.StateReplaced after [#end()]; the scan is then closed
  synchronized <S extends Scan> S add(S scan) {
    if (ended) {
      scan.close();
      throw new RangeScan.StateReplaced();
    }
    open.removeIf(Scan::isClosed);
    open.add(scan);
    return scan;
  }

  /// Closes all open scans and rejects new ones.
  synchronized void end() {
    ended = true;
    open.forEach(Scan::close);
    open.clear();
  }
}
