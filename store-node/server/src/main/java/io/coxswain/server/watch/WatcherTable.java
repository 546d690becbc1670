package io.coxswain.server.watch;

import io.coxswain.api.error.WireError;
import io.coxswain.server.memory.FairPool;
import io.coxswain.server.memory.Ledger;
import io.coxswain.server.memory.Share;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/// All watchers by state. The only class that moves them between being synced, catching up and blocked, so
/// that index, queue and stream can't disagree. Watch lane only.
final class WatcherTable {
  private static final String TENANT_LIMIT =
      WireError.TOO_MANY_REQUESTS.text()
          + ": the tenant has reached its limit of watchers on this member;"
          + " cancel a watch or raise the limit";

  private final WatcherGroup synced = new WatcherGroup();

  /// Ordered by how far they are behind: neighbours catch up together.
  private final TreeMap<Spot, Watcher> catchingUp = new TreeMap<>();

  private final Ledger memory;

  /// Watchers may take half of their share: the rest is for what they are sent.
  private final FairPool pool;

  private final Map<Watcher, FairPool.Reservation> reservations = new HashMap<>();

  WatcherTable(Ledger memory) {
    this.memory = memory;
    this.pool = new FairPool(() -> memory.bytesMax(Share.WATCHES) / 2);
  }

  /// Watchers that hear live events.
  WatcherGroup synced() {
    return synced;
  }

  /// Whether nobody has anything to catch up with (or could be sent it).
  boolean nobodyCatchesUp() {
    return catchingUp.isEmpty();
  }

  /// Watchers that can be sent what they missed and next need `revision` or a later one, the most behind
  /// first. A live view: copy before moving anyone.
  SortedMap<Spot, Watcher> catchingUpFrom(long revision) {
    return catchingUp.tailMap(new Spot(revision, Long.MIN_VALUE));
  }

  int watchers() {
    return reservations.size();
  }

  /// Adds a watcher if its tenant's limit and its holder's share allow it.
  ///
  /// @param evict cancels this watcher when a smaller holder needs its memory
  /// @return the reason if it is rejected
  Optional<String> tryAdd(Watcher watcher, Runnable evict) {
    WatchAccount account = watcher.stream().account();
    if (!account.tryOpenWatcher()) {
      return Optional.of(TENANT_LIMIT);
    }
    FairPool.Reservation reservation = pool.open(watcher.stream().holder(), evict);
    if (!reservation.tryResize(watcher.bytes())) {
      account.closeWatcher();
      return Optional.of(WireError.TOO_MANY_REQUESTS.text());
    }
    reservations.put(watcher, reservation);
    memory.take(Share.WATCHES, watcher.bytes());
    watcher.stream().watchers().put(watcher.id(), watcher);
    settle(watcher);
    return Optional.empty();
  }

  void remove(Watcher watcher) {
    Objects.requireNonNull(reservations.remove(watcher)).release();
    watcher.stream().account().closeWatcher();
    memory.giveBack(Share.WATCHES, watcher.bytes());
    watcher.stream().watchers().remove(watcher.id());
    unsettle(watcher);
  }

  void move(Watcher watcher, WatcherState place) {
    unsettle(watcher);
    watcher.moveTo(place);
    settle(watcher);
  }

  /// The stream's outlet takes more again.
  void unblock(OpenStream stream) {
    for (Watcher watcher : stream.takeBlocked()) {
      watcher.moveTo(new WatcherState.CatchingUp(watcher.place().next()));
      settle(watcher);
    }
  }

  /// Live watchers have missed revisions from `next` on.
  void fallBehind(Collection<OpenStream> streams, long next) {
    for (OpenStream stream : streams) {
      for (Watcher watcher : stream.watchers().values()) {
        if (watcher.place() instanceof WatcherState.Synced(long from)) {
          move(watcher, new WatcherState.CatchingUp(Math.max(from, next)));
        }
      }
    }
  }

  private void settle(Watcher watcher) {
    switch (watcher.place()) {
      case WatcherState.Synced _ -> synced.add(watcher);
      case WatcherState.CatchingUp(long next) ->
          catchingUp.put(new Spot(next, watcher.number()), watcher);
      case WatcherState.Blocked _ -> watcher.stream().blocked().add(watcher);
    }
  }

  private void unsettle(Watcher watcher) {
    switch (watcher.place()) {
      case WatcherState.Synced _ -> synced.remove(watcher);
      case WatcherState.CatchingUp(long next) ->
          catchingUp.remove(new Spot(next, watcher.number()));
      case WatcherState.Blocked _ -> watcher.stream().blocked().remove(watcher);
    }
  }

  /// A place in the queue: how far behind, and who, so that it is unique.
  record Spot(long next, long number) implements Comparable<Spot> {
    private static final Comparator<Spot> ORDER =
        Comparator.comparingLong(Spot::next).thenComparingLong(Spot::number);

    @Override
    public int compareTo(Spot other) {
      return ORDER.compare(this, other);
    }
  }
}
