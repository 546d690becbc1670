package io.coxswain.server.statemachine.watch;

import java.util.concurrent.CompletableFuture;

/// A client's request on its watch stream.

sealed interface WatchCommand {

  /// Returns the size of the client-supplied keys that the command holds while it is pending.
  default int bytes() {
    return 0;
  }

  /// Creates a watcher.
  ///
  /// @param watchId the requested ID, or 0 to have one assigned
  record Create(long watchId, WatchStream.WatchSpec spec) implements WatchCommand {
    @Override
    public int bytes() {
      return spec.key().size() + spec.rangeEnd().size();
    }
  }

  record Reject(String reason) implements WatchCommand {}

  record Cancel(long watchId) implements WatchCommand {}

  record Progress() implements WatchCommand {}

  /// See [WatchStream#finish].
  record Finish(
      WatchStream.ResumeRule rule, long compactedElsewhere, CompletableFuture<Boolean> closed)
      implements WatchCommand {}
}
