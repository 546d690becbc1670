package io.coxswain.server.statemachine.watch;

import com.google.protobuf.ByteString;
import java.util.concurrent.CompletableFuture;

/// Accepts the commands of one client's watch stream. Called by one thread at a time.
public interface WatchStream extends AutoCloseable {

  /// Creates a watcher. The outlet receives either `Created` before any event, or `Cancelled` with
  /// the ID `REFUSED`.
  ///
  /// @param watchId the requested ID, or 0 to have one assigned
  /// @throws TooManyWatchCommands if the client sends commands faster than it reads; close the
  ///     stream
  void create(long watchId, WatchSpec spec);

  /// Cancels a watcher, after which the outlet receives `Cancelled`. As in etcd, an unknown ID is
  /// ignored.
  void cancel(long watchId);

  /// Asks for one progress notification for all watchers of the stream; sent only when all are synced.
  void requestProgress();

  /// Sends each watcher a progress notification, from which its client can resume on another
  /// member, and closes this stream. This is deferred until the outlet is ready and any fragmented
  /// response is complete.
  ///
  /// @param onlyIfSynced if true, the stream stays open unless all its watchers are synced
  /// @return whether the stream was closed
  CompletableFuture<Boolean> finish(boolean onlyIfSynced);

  /// Signals that the outlet is ready again.
  void onReady();

  @Override
  void close();

  /// The key range and options of a watcher.
  ///
  /// @param rangeEnd empty for a single key, or one zero byte for all keys from `key` on
  /// @param startRevision the first revision to deliver, or 0 for the next one
  record WatchSpec(
      ByteString key,
      ByteString rangeEnd,
      long startRevision,
      boolean prevKv,
      boolean progressNotify,
      boolean noPut,
      boolean noDelete,
      boolean fragment) {}
}
