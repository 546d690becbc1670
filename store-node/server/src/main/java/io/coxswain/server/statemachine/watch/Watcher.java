package io.coxswain.server.statemachine.watch;

import io.coxswain.api.mvcc.Event;
import io.coxswain.server.base.keys.KeyRange;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// One watcher of a stream. Confined to the watch lane. Only [WatcherTable] changes its state.
final class Watcher {
  /// The memory of a watcher without its keys, rounded up.
  private static final int OVERHEAD_BYTES = 512;

  private final long id;
  private final long number;
  private final OpenStream stream;
  private final WatchStream.WatchSpec spec;
  private final KeyRange keyRange;
  private final ResumePoint resumePoint;
  private final boolean startsAtCompaction;
  private WatcherState state;

  /// The events collected in this step and not yet sent. Empty between steps.
  private List<Event> pending = new ArrayList<>();

  private long firstPendingRevision;

  /// Whether a pending event lacks its previous value. Only those of the last revision can.
  private boolean lacksPreviousValues;

  /// The watcher's unsent part of a large revision, or null.
  private @Nullable UnsentPart unsent;

  /// Whether events were sent since the last periodic progress notice.
  private boolean eventsSent;

  /// @param number identifies the watcher across all streams, and is never reused
  /// @param compactedRevision the store's compacted revision at the watcher's creation
  Watcher(
      long id,
      long number,
      OpenStream stream,
      WatchStream.WatchSpec spec,
      WatcherState state,
      ResumePoint resumePoint,
      long compactedRevision) {
    this.startsAtCompaction = spec.startRevision() == compactedRevision;
    this.resumePoint = resumePoint;
    this.id = id;
    this.number = number;
    this.stream = stream;
    this.spec = spec;
    this.keyRange = KeyRange.of(spec.key(), spec.rangeEnd());
    this.state = state;
  }

  long id() {
    return id;
  }

  long serialNumber() {
    return number;
  }

  OpenStream stream() {
    return stream;
  }

  WatchStream.WatchSpec spec() {
    return spec;
  }

  /// Returns the approximate memory size.
  long memoryBytes() {
    return (long) OVERHEAD_BYTES + spec.key().size() + spec.rangeEnd().size();
  }

  KeyRange keyRange() {
    return keyRange;
  }

  ResumePoint resumePoint() {
    return resumePoint;
  }

  WatcherState state() {
    return state;
  }

  void setState(WatcherState newState) {
    state = newState;
  }

  /// Whether the watcher's filters accept a delete event or, if `delete` is false, a put event.
  boolean passesFilters(boolean delete) {
    return delete ? !spec.noDelete() : !spec.noPut();
  }

  /// Whether its events of a revision must carry `prev_kv`. As in etcd, those of a start revision that
  /// was the compacted one need not.
  boolean needsPreviousValuesOf(long revision) {
    return spec.prevKv() && !(startsAtCompaction && revision == spec.startRevision());
  }

  @Nullable UnsentPart unsentPart() {
    return unsent;
  }

  void beginPart(UnsentPart part) {
    unsent = part;
  }

  /// Releases its part of a large revision, if it has one.
  void endPart() {
    if (unsent != null) {
      unsent.close();
      unsent = null;
    }
  }

  /// Records that events were sent, which suppresses the next periodic progress notification.
  void markEventsSent(List<Event> events) {
    eventsSent = true;
    if (!events.isEmpty()) {
      resumePoint.onEventSent(events.getLast().getKv().getModRevision());
    }
  }

  /// Adds an event to the pending events, unless it is filtered out or was already sent.
  ///
  /// @return whether it became the first pending event
  boolean collectEvent(SharedRevision revision, int position) {
    boolean wanted = passesFilters(revision.isDeleteAt(position));
    if (!wanted || revision.revision() < state.next()) {
      return false;
    }
    boolean first = pending.isEmpty();
    if (first) {
      firstPendingRevision = revision.revision();
    }
    lacksPreviousValues =
        lacksPreviousValues || (spec.prevKv() && !revision.canSharePreviousValueAt(position));
    pending.add(revision.eventAt(position, spec.prevKv() && !lacksPreviousValues));
    return first;
  }

  boolean lacksPreviousValues() {
    return lacksPreviousValues;
  }

  /// Drops the pending events of the last collected revision if one lacks its previous value.
  ///
  /// @return whether they were dropped
  boolean dropIncompleteRevision(long revision) {
    boolean incomplete = lacksPreviousValues;
    if (incomplete) {
      lacksPreviousValues = false;
      pending.removeIf(event -> event.getKv().getModRevision() == revision);
    }
    return incomplete;
  }

  boolean hasPendingEvents() {
    return !pending.isEmpty();
  }

  long firstPendingRevision() {
    return firstPendingRevision;
  }

  /// Returns and clears the pending events, and records that events were sent.
  List<Event> drainPendingEvents() {
    List<Event> taken = pending;
    pending = new ArrayList<>();
    markEventsSent(taken);
    return taken;
  }

  void dropPendingEvents() {
    pending = new ArrayList<>();
  }

  /// Returns whether events were sent since the last call.
  boolean getAndClearEventsSent() {
    boolean was = eventsSent;
    eventsSent = false;
    return was;
  }
}
