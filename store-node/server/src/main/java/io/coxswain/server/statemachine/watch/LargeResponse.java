package io.coxswain.server.statemachine.watch;

import io.coxswain.api.mvcc.Event;
import io.coxswain.server.storage.mvcc.Change;
import java.util.ArrayList;
import java.util.List;

/// Collects the events of one step of [LargeRevisions], within a size limit.
final class LargeResponse {
  private final boolean countsOnlyValues;
  private final List<Event> events = new ArrayList<>();
  private long bytesLeft;
  private long previousBytes;

  private LargeResponse(boolean countsOnlyValues, long bytesMax) {
    this.countsOnlyValues = countsOnlyValues;
    this.bytesLeft = bytesMax;
  }

  /// Returns a response for a fragment or a piece. It takes at least one event.
  static LargeResponse partial(long bytesMax) {
    return new LargeResponse(false, bytesMax);
  }

  /// Returns a response for changes that are known to fit in memory without their previous values.
  ///
  /// @param valueBytesMax the limit on the new and previous values together
  static LargeResponse whole(long valueBytesMax) {
    return new LargeResponse(true, valueBytesMax);
  }

  /// Adds the change's event, or returns false if the response is full.
  boolean tryAdd(Change change, boolean withPrevious) {
    // Large new values never displace the previous values that a shared revision would carry.
    if (countsOnlyValues && bytesLeft < 0 && previousBytes >= SharedRevision.PREVIOUS_BYTES_MAX) {
      return false;
    }
    Event event = change.toEvent(withPrevious);
    int previous = event.getPrevKv().getSerializedSize();
    bytesLeft -=
        countsOnlyValues
            ? event.getKv().getValue().size() + previous
            : event.getSerializedSize() + SharedRevision.OVERHEAD_BYTES;
    if (!countsOnlyValues && bytesLeft < 0 && !events.isEmpty()) {
      return false;
    }
    previousBytes += previous;
    events.add(event);
    return true;
  }

  List<Event> events() {
    return events;
  }
}
