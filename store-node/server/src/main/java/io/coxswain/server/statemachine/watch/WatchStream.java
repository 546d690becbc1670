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

  /// Answers an invalid create request: the outlet receives `Cancelled` with the ID `REFUSED`, in
  /// the order of the commands, and never in the middle of another response.
  void reject(String reason);

  /// Cancels a watcher, after which the outlet receives `Cancelled`. As in etcd, an unknown ID is
  /// ignored.
  void cancel(long watchId);

  /// Asks for one progress notification for all watchers of the stream; sent only when all are synced.
  void requestProgress();

  /// Closes this stream if its client can resume every watcher on another member, without a
  /// compacted revision and without an event that is repeated or older than the watcher. Watchers
  /// that have asked for progress may first get a notification, which advances their client. This
  /// is deferred until the outlet is ready and any fragmented response is complete.
  ///
  /// @param compactedElsewhere the highest revision that another member is known to have compacted
  /// @return whether the stream was closed
  CompletableFuture<Boolean> finish(ResumeRule rule, long compactedElsewhere);

  /// Like [#finish], but only tells whether a Go client could resume every watcher if its
  /// connection were lost. It sends nothing, and does not wait for the outlet.
  CompletableFuture<Boolean> canResume(ResumeRule rule, long compactedElsewhere);

  /// Signals that the outlet is ready again.
  void onReady();

  @Override
  void close();

  /// How a client library chooses the revision at which it resumes a watcher. Unless noted, it
  /// resumes after the last event if that was the last response.
  enum ResumeRule {
    /// After the revision of a progress notification, as etcd's Go client does from 3.5.8 on.
    AFTER_PROGRESS,
    /// At the revision of a progress notification, as older Go clients do.
    AT_PROGRESS,
    /// Like [#AT_PROGRESS], but not before the store's revision at the watcher's creation, as jetcd
    /// does. A watcher that is still catching up would skip events.
    NOT_BEFORE_CREATION,
    /// After the revision in the header of the last response of any kind, as Node's etcd3 does. It
    /// always asks for progress, so the last response can be a notification.
    AFTER_ANY_RESPONSE
  }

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
