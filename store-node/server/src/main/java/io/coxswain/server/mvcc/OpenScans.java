package io.coxswain.server.mvcc;

import java.util.ArrayList;
import java.util.List;

/// The scans that clients read at their own pace. A store can't close while one of them holds on to it, and must not wait for clients.
/// Thread-safe.
final class OpenScans {
  private final List<Scan> open = new ArrayList<>();
  private boolean ended;

  /// @throws RangeScan.StateReplaced if they have been ended; the scan is closed then
  synchronized <S extends Scan> S add(S scan) {
    if (ended) {
      scan.close();
      throw new RangeScan.StateReplaced();
    }
    open.removeIf(Scan::isClosed);
    open.add(scan);
    return scan;
  }

  /// Ends all there are and will be.
  synchronized void end() {
    ended = true;
    open.forEach(Scan::close);
    open.clear();
  }
}
