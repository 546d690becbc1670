package io.coxswain.server.watch;

import java.util.concurrent.CompletableFuture;

/// A client's request on its watch stream.

sealed interface WatchCommand {

  /// Bytes that it holds while it waits, as far as the client chooses them.
  default int bytes() {
    return 0;
  }

  /// A new watcher.
  ///
  /// @param watchId 0 = choose
  record Create(long watchId, WatchStream.WatchSpec spec) implements WatchCommand {
    @Override
    public int bytes() {
      return spec.key().size() + spec.rangeEnd().size();
    }
  }

  record Cancel(long watchId) implements WatchCommand {}

  record Progress() implements WatchCommand {}

  /// See [WatchStream#finish].
  record Finish(boolean onlyIfSynced, CompletableFuture<Boolean> closed) implements WatchCommand {}
}
