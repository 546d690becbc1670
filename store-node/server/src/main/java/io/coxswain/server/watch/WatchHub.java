package io.coxswain.server.watch;

import com.google.protobuf.ByteString;
import java.util.concurrent.CompletableFuture;

/// Opens watch streams. Thread-safe.
public interface WatchHub {
  /// A stream of watchers that share one outlet and one id space, as etcd's `Watch` RPC.
  WatchStream open(WatchOutlet outlet);

  /// Shows every watcher, on the watch lane. The caller bounds how many visits wait.
  ///
  /// @return completes after the last one
  CompletableFuture<Void> visit(Visitor visitor);

  /// Is shown one watcher after the other.
  interface Visitor {
    /// @param client as [WatchOutlet#client()]
    /// @param behind it catches up, or waits for its client to read
    void sees(String client, ByteString key, boolean behind);
  }
}
