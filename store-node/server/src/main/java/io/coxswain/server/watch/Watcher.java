package io.coxswain.server.watch;

import io.coxswain.api.mvcc.Event;
import io.coxswain.server.keys.KeyRange;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// One watcher of a stream. Belongs to the watch lane; its place is changed by [WatcherTable] only.
final class Watcher {
  /// What a watcher costs beside its keys, rounded up.
  private static final int OVERHEAD_BYTES = 512;

  private final long id;
  private final long number;
  private final OpenStream stream;
  private final WatchStream.WatchSpec spec;
  private final KeyRange interval;
  private WatcherState place;

  /// Events found in this step and not sent yet, and the revision they begin with. Empty between steps.
  private List<Event> found = new ArrayList<>();

  private long foundFirst;

  /// Its part of the next revision, if that is a large one and was divided.
  private LargeRevisions.@Nullable Part unsent;

  /// Whether events were sent since the last periodic progress notice.
  private boolean busy;

  /// @param number unique in the hub, never reused
  Watcher(long id, long number, OpenStream stream, WatchStream.WatchSpec spec, WatcherState place) {
    this.id = id;
    this.number = number;
    this.stream = stream;
    this.spec = spec;
    this.interval = KeyRange.of(spec.key(), spec.rangeEnd());
    this.place = place;
  }

  long id() {
    return id;
  }

  long number() {
    return number;
  }

  OpenStream stream() {
    return stream;
  }

  WatchStream.WatchSpec spec() {
    return spec;
  }

  /// Roughly what it holds in memory.
  long bytes() {
    return (long) OVERHEAD_BYTES + spec.key().size() + spec.rangeEnd().size();
  }

  KeyRange interval() {
    return interval;
  }

  WatcherState place() {
    return place;
  }

  void moveTo(WatcherState newPlace) {
    place = newPlace;
  }

  /// Whether its filters let a deletion, or else a put, pass.
  boolean wants(boolean delete) {
    return delete ? !spec.noDelete() : !spec.noPut();
  }

  LargeRevisions.@Nullable Part unsent() {
    return unsent;
  }

  void setUnsent(LargeRevisions.@Nullable Part part) {
    unsent = part;
  }

  /// Notes that it was sent events.
  void markBusy() {
    busy = true;
  }

  /// Keeps an event for sending, unless it is filtered out or was sent before.
  ///
  /// @return whether this is the first one found in this step
  boolean find(SharedRevision revision, int position) {
    boolean wanted = wants(revision.isDeleteAt(position));
    if (!wanted || revision.revision() < place.next()) {
      return false;
    }
    boolean first = found.isEmpty();
    if (first) {
      foundFirst = revision.revision();
    }
    found.add(revision.eventAt(position, spec.prevKv()));
    return first;
  }

  boolean hasFound() {
    return !found.isEmpty();
  }

  long foundFirst() {
    return foundFirst;
  }

  /// Hands over what was found and begins anew.
  List<Event> takeFound() {
    List<Event> taken = found;
    found = new ArrayList<>();
    busy = true;
    return taken;
  }

  /// Forgets what was found: the outlet takes no more.
  void dropFound() {
    found = new ArrayList<>();
  }

  /// Whether events were sent since this was last asked.
  boolean wasBusy() {
    boolean was = busy;
    busy = false;
    return was;
  }
}
