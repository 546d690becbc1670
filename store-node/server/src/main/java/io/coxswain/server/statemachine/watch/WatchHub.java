package io.coxswain.server.statemachine.watch;

import com.google.protobuf.ByteString;
import java.util.concurrent.CompletableFuture;

/// Opens watch streams. Thread-safe.
public interface WatchHub {
  /// Opens a stream whose watchers share one outlet and one ID space, like etcd's `Watch` RPC.
  WatchStream open(WatchOutlet outlet);

  /// Visits every watcher on the watch lane. The caller must limit the number of pending visits.
  ///
  /// @return a future that completes after the last watcher
  CompletableFuture<Void> visitWatchers(Visitor visitor);

  /// A callback that receives each watcher once.
  interface Visitor {
    /// @param client the address from [WatchOutlet#clientAddress()]
    /// @param behind whether the watcher is catching up or waiting for its client to read
    void visitWatcher(String client, ByteString key, boolean behind);
  }
}
