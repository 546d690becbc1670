package io.coxswain.server.statemachine.watch;

import java.util.Comparator;
import java.util.SortedMap;
import java.util.TreeMap;

/// One user's watchers that are catching up, ordered by how far they are behind. Confined to the
/// watch lane.
final class Backlog {
  private final TreeMap<WatcherPosition, Watcher> watchers = new TreeMap<>();

  /// The revision at which [CatchUp] continues its scan of the history.
  long scanRevision;

  void add(long nextRevision, Watcher watcher) {
    watchers.put(new WatcherPosition(nextRevision, watcher.serialNumber()), watcher);
  }

  void remove(long nextRevision, Watcher watcher) {
    watchers.remove(new WatcherPosition(nextRevision, watcher.serialNumber()));
  }

  boolean isEmpty() {
    return watchers.isEmpty();
  }

  /// Returns a live view of the watchers whose next revision is `revision` or later. Copy the view
  /// before changing the state of any watcher in it.
  SortedMap<WatcherPosition, Watcher> watchersFrom(long revision) {
    return watchers.tailMap(new WatcherPosition(revision, Long.MIN_VALUE));
  }

  /// A watcher's sort key: the next revision that it needs, then its unique number.
  record WatcherPosition(long next, long number) implements Comparable<WatcherPosition> {
    private static final Comparator<WatcherPosition> ORDER =
        Comparator.comparingLong(WatcherPosition::next).thenComparingLong(WatcherPosition::number);

    @Override
    public int compareTo(WatcherPosition other) {
      return ORDER.compare(this, other);
    }
  }
}
