package io.coxswain.server.statemachine.watch;

import io.coxswain.server.base.world.Clock;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/// Sends progress notifications: on request for a whole stream, and periodically to idle watchers
/// with `progress_notify`. A notification is sent only after all events up to its revision. Watch
/// lane only.
final class ProgressNotices {
  /// etcd's id for "all watchers of this stream".
  static final long ALL_WATCHERS = -1;

  private static final int SPREAD = 16;

  private final Clock clock;
  private final long intervalNanos;

  /// Streams with a pending progress request. Repeated requests get one response.
  private final Set<OpenStream> requested = new LinkedHashSet<>();

  /// Streams ordered by when their periodic notification is due. Deadlines are compared by
  /// difference, because they are `nanoTime` values. A stream's deadline must not change while it
  /// is in this set.
  private final TreeSet<OpenStream> scheduled =
      new TreeSet<>(
          Comparator.<OpenStream, OpenStream>comparing(
                  stream -> stream,
                  (one, other) -> Long.signum(one.progressDueNanos() - other.progressDueNanos()))
              .thenComparingLong(OpenStream::serialNumber));

  ProgressNotices(Clock clock, long intervalNanos) {
    this.clock = clock;
    this.intervalNanos = intervalNanos;
  }

  void onWatcherAdded(Watcher watcher) {
    if (watcher.spec().progressNotify() && !watcher.stream().hasProgressScheduled()) {
      schedule(watcher.stream());
    }
  }

  void requestProgress(OpenStream stream) {
    requested.add(stream);
  }

  void removeStream(OpenStream stream) {
    requested.remove(stream);
    scheduled.remove(stream);
  }

  /// Responds to the progress requests of streams that are synced and ready.
  ///
  /// @param currentRevision the revision up to which synced watchers have been served
  void respondToProgressRequests(long currentRevision) {
    Iterator<OpenStream> streams = requested.iterator();
    while (streams.hasNext()) {
      OpenStream stream = streams.next();
      if (stream.watchers().isEmpty()) {
        streams.remove(); // As in etcd, a stream without watchers gets no response.
      } else if (stream.isReady()
          && stream.watchers().values().stream()
              .allMatch(watcher -> isSyncedAt(watcher, currentRevision))) {
        stream.send(new WatchOutlet.Notice.Progress(ALL_WATCHERS, currentRevision));
        streams.remove();
      }
    }
  }

  /// Returns when the next periodic notification is due, or `Long.MAX_VALUE` if none is scheduled.
  long nextDueNanos() {
    return scheduled.isEmpty() ? Long.MAX_VALUE : scheduled.first().progressDueNanos();
  }

  /// Sends the periodic notifications that are due, to watchers that had no events in the whole
  /// interval.
  void sendDueNotifications(long currentRevision) {
    long now = clock.nanoTime();
    while (!scheduled.isEmpty() && scheduled.first().progressDueNanos() - now <= 0) {
      OpenStream stream = scheduled.removeFirst();
      stream.setProgressScheduled(false);
      List<Watcher> wanting =
          stream.watchers().values().stream().filter(one -> one.spec().progressNotify()).toList();
      for (Watcher watcher : wanting) {
        boolean idle = !watcher.getAndClearEventsSent();
        if (idle && isSyncedAt(watcher, currentRevision) && stream.isReady()) {
          stream.send(new WatchOutlet.Notice.Progress(watcher.id(), currentRevision));
        }
      }
      if (!wanting.isEmpty()) {
        schedule(stream);
      }
    }
  }

  /// Sends each watcher of a closing stream a progress notification with the revision up to which
  /// it has all events. A watcher that has not reached its start revision is skipped, because a
  /// notification would make its client resume before that revision.
  static void sendFinalProgress(OpenStream stream, long currentRevision) {
    for (Watcher watcher : stream.watchers().values()) {
      long sent = watcher.state().next() - 1;
      long through =
          watcher.state() instanceof WatcherState.Synced ? Math.max(sent, currentRevision) : sent;
      if (through >= watcher.spec().startRevision()) {
        stream.send(new WatchOutlet.Notice.Progress(watcher.id(), through));
      }
    }
  }

  private void schedule(OpenStream stream) {
    long spread = intervalNanos / 10 / SPREAD * (stream.serialNumber() % SPREAD);
    stream.setProgressDueNanos(clock.nanoTime() + intervalNanos + spread);
    stream.setProgressScheduled(true);
    scheduled.add(stream);
  }

  /// Whether the watcher has been sent everything up to `currentRevision`. As in etcd, a watcher gets no
  /// progress notification below its start revision.
  private static boolean isSyncedAt(Watcher watcher, long currentRevision) {
    return watcher.state() instanceof WatcherState.Synced(long next)
        && next <= currentRevision + 1
        && watcher.spec().startRevision() <= currentRevision;
  }
}
