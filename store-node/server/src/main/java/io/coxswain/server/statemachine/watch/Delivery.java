package io.coxswain.server.statemachine.watch;

import io.coxswain.api.mvcc.Event;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;

/// Sends a watcher's pending events, or blocks the watcher if its stream is not ready. Watch lane
/// only.
final class Delivery {
  private final WatcherTable table;
  private final SendBudget budget;
  private final long fragmentBytesMax;
  private final LongAdder sentEvents = new LongAdder();

  /// @param fragmentBytesMax larger responses are split for watchers that allow fragments
  Delivery(WatcherTable table, SendBudget budget, long fragmentBytesMax) {
    this.table = table;
    this.budget = budget;
    this.fragmentBytesMax = fragmentBytesMax;
  }

  /// Returns the total number of events sent. May be called from any thread.
  long sentEventCount() {
    return sentEvents.sum();
  }

  /// Sends the watcher's pending events. If its stream is not ready, drops them and blocks the
  /// watcher at their first revision, from which it catches up later.
  ///
  /// @param throughRevision the revision for the response header; all the watcher's events up to it are
  ///     pending or already sent
  /// @return false if the watcher was blocked
  boolean flush(Watcher watcher, long throughRevision) {
    if (!watcher.hasPendingEvents()) {
      return true;
    }
    if (!canSendTo(watcher)) {
      table.changeState(watcher, new WatcherState.Blocked(watcher.firstPendingRevision()));
      watcher.dropPendingEvents();
      return false;
    }
    List<Event> events = watcher.drainPendingEvents();
    if (watcher.spec().fragment()) {
      sendInFragments(watcher, throughRevision, events);
    } else {
      watcher.stream()
          .send(new WatchOutlet.Notice.Events(watcher.id(), throughRevision, events, false));
    }
    sentEvents.add(events.size());
    return true;
  }

  /// Whether events can be sent to a watcher. If not, its stream is scheduled on the watch lane
  /// again once it can send.
  boolean canSendTo(Watcher watcher) {
    return watcher.stream().isReadyFor(watcher) && budget.tryAdmitEvents(watcher.stream());
  }

  /// Sends events of a large revision. [#canSendTo] must have returned true.
  ///
  /// @param moreFragments whether another fragment follows
  void sendPart(Watcher watcher, long revision, List<Event> events, boolean moreFragments) {
    // A compaction removes a put that its own revision deletes, which can leave no event.
    if (!events.isEmpty()) {
      watcher.stream()
          .send(new WatchOutlet.Notice.Events(watcher.id(), revision, events, moreFragments));
      recordSent(watcher, events);
    }
  }

  /// Like [#sendPart], for the next piece of one response.
  void sendPiece(
      Watcher watcher, WatchOutlet.PiecewiseResponse response, List<Event> events, boolean last) {
    response.send(events, last);
    recordSent(watcher, events);
  }

  private void recordSent(Watcher watcher, List<Event> events) {
    watcher.markEventsSent(events);
    sentEvents.add(events.size());
  }

  private void sendInFragments(Watcher watcher, long revision, List<Event> events) {
    List<Event> fragment = new ArrayList<>();
    long bytes = 0;
    for (Event event : events) {
      int size = event.getSerializedSize();
      if (!fragment.isEmpty() && bytes + size > fragmentBytesMax) {
        watcher.stream()
            .send(new WatchOutlet.Notice.Events(watcher.id(), revision, fragment, true));
        fragment = new ArrayList<>();
        bytes = 0;
      }
      fragment.add(event);
      bytes += size;
    }
    watcher.stream().send(new WatchOutlet.Notice.Events(watcher.id(), revision, fragment, false));
  }
}
