package io.coxswain.server.statemachine.watch;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import io.coxswain.api.error.WireError;
import io.coxswain.server.limits.memory.FairPool;
import io.coxswain.server.limits.memory.Holder;
import io.coxswain.server.limits.memory.Ledger;
import io.coxswain.server.limits.memory.Share;
import io.coxswain.server.limits.pacing.Pacing;
import io.coxswain.server.limits.pacing.Work;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;

/// Indexes all watchers by state: synced, catching up or blocked. Only this class changes a
/// watcher's state, which keeps the synced index, the backlogs and the streams consistent. Watch
/// lane only.
final class WatcherTable {
  private static final String TENANT_LIMIT =
      WireError.TOO_MANY_REQUESTS.text()
          + ": the tenant has reached its limit of watchers on this member;"
          + " cancel a watch or raise the limit";

  private final WatcherGroup synced = new WatcherGroup();

  /// The non-empty backlogs, in round-robin order.
  private final SequencedMap<Holder, Backlog> catchingUp = new LinkedHashMap<>();

  private final Ledger memory;
  private final Pacing pacing;

  /// The memory pool for watchers, which is half of [Share#WATCHES]. The rest is for their events.
  private final FairPool pool;

  private final Map<Watcher, FairPool.Reservation> reservations = new HashMap<>();

  /// The number of watchers of each user.
  private final Multiset<Holder> users = HashMultiset.create();

  WatcherTable(Ledger memory, Pacing pacing) {
    this.pacing = pacing;
    this.memory = memory;
    this.pool = new FairPool(() -> memory.bytesMax(Share.WATCHES) / 2);
  }

  /// Returns the watchers that receive live events.
  WatcherGroup syncedWatchers() {
    return synced;
  }

  /// Whether no watcher is catching up. Blocked watchers do not count.
  boolean hasNoBacklog() {
    return catchingUp.isEmpty();
  }

  /// Returns the backlog of the next user that pacing allows to run, and moves it to the end of the
  /// queue.
  Optional<Map.Entry<Holder, Backlog>> nextBacklog() {
    for (Map.Entry<Holder, Backlog> next : catchingUp.entrySet()) {
      if (!pacing.mustWait(next.getKey(), Work.WATCH)) {
        return Optional.of(moveToEnd(next.getKey(), next.getValue()));
      }
    }
    return Optional.empty();
  }

  private Map.Entry<Holder, Backlog> moveToEnd(Holder user, Backlog backlog) {
    catchingUp.putLast(user, backlog);
    return Map.entry(user, backlog);
  }

  /// Returns the user whose backlog a watcher joins. Without authentication, all watchers share one
  /// backlog, so that one scan of the history serves many connections.
  private static Holder backlogKeyOf(Watcher watcher) {
    Holder holder = watcher.stream().holder();
    return holder.isUser() ? holder : Holder.ANONYMOUS;
  }

  /// Whether several users have watchers. The lane then works in short steps, which are less efficient.
  boolean hasMultipleUsers() {
    return users.elementSet().size() > 1;
  }

  int watcherCount() {
    return reservations.size();
  }

  /// Adds a watcher if its tenant's watcher limit and its client's memory share allow it.
  ///
  /// @param evict cancels this watcher to free memory for a client that uses less
  /// @return the reason if the watcher is rejected
  Optional<String> tryAdd(Watcher watcher, Runnable evict) {
    WatchAccount account = watcher.stream().account();
    if (!account.tryOpenWatcher()) {
      return Optional.of(TENANT_LIMIT);
    }
    FairPool.Reservation reservation = pool.newReservation(watcher.stream().holder(), evict);
    if (!reservation.tryResize(watcher.memoryBytes())) {
      account.closeWatcher();
      return Optional.of(WireError.TOO_MANY_REQUESTS.text());
    }
    reservations.put(watcher, reservation);
    if (watcher.stream().holder().isUser()) {
      users.add(watcher.stream().holder());
    }
    memory.reserve(Share.WATCHES, watcher.memoryBytes());
    watcher.stream().watchers().put(watcher.id(), watcher);
    addToIndex(watcher);
    return Optional.empty();
  }

  void remove(Watcher watcher) {
    Objects.requireNonNull(reservations.remove(watcher)).release();
    watcher.stream().account().closeWatcher();
    users.remove(watcher.stream().holder());
    memory.release(Share.WATCHES, watcher.memoryBytes());
    watcher.stream().watchers().remove(watcher.id());
    watcher.endPart();
    watcher.stream().releaseReservation(watcher);
    removeFromIndex(watcher);
  }

  /// Removes a watcher and tells its client; see [WatchOutlet.Notice.Cancelled].
  void cancel(Watcher watcher, long revision, long compactRevision, String reason) {
    remove(watcher);
    watcher.stream()
        .send(new WatchOutlet.Notice.Cancelled(watcher.id(), revision, compactRevision, reason));
  }

  void changeState(Watcher watcher, WatcherState state) {
    removeFromIndex(watcher);
    watcher.setState(state);
    addToIndex(watcher);
  }

  /// Records that a watcher has been sent all events below revision `nextRevision`, and marks it as synced
  /// or catching up.
  ///
  /// @param currentRevision the revision up to which live watchers have been served
  void advance(Watcher watcher, long nextRevision, long currentRevision) {
    changeState(
        watcher,
        nextRevision > currentRevision
            ? new WatcherState.Synced(nextRevision)
            : new WatcherState.CatchingUp(nextRevision));
  }

  /// Lets the stream's blocked watchers catch up, because its outlet is ready again.
  void unblock(OpenStream stream) {
    for (Watcher watcher : stream.drainBlockedWatchers()) {
      watcher.setState(new WatcherState.CatchingUp(watcher.state().next()));
      addToIndex(watcher);
    }
  }

  /// Makes all synced watchers catch up from `nextRevision`, because the ring does not hold that revision.
  void markAllCatchingUp(Collection<OpenStream> streams, long nextRevision) {
    for (OpenStream stream : streams) {
      for (Watcher watcher : stream.watchers().values()) {
        if (watcher.state() instanceof WatcherState.Synced(long from)) {
          changeState(watcher, new WatcherState.CatchingUp(Math.max(from, nextRevision)));
        }
      }
    }
  }

  private void addToIndex(Watcher watcher) {
    switch (watcher.state()) {
      case WatcherState.Synced _ -> synced.add(watcher);
      case WatcherState.CatchingUp(long next) ->
          catchingUp.computeIfAbsent(backlogKeyOf(watcher), _ -> new Backlog()).add(next, watcher);
      case WatcherState.Blocked _ -> watcher.stream().blockedWatchers().add(watcher);
    }
  }

  private void removeFromIndex(Watcher watcher) {
    switch (watcher.state()) {
      case WatcherState.Synced _ -> synced.remove(watcher);
      case WatcherState.CatchingUp(long next) ->
          catchingUp.computeIfPresent(
              backlogKeyOf(watcher),
              (_, backlog) -> {
                backlog.remove(next, watcher);
                return backlog.isEmpty() ? null : backlog;
              });
      case WatcherState.Blocked _ -> watcher.stream().blockedWatchers().remove(watcher);
    }
  }
}
