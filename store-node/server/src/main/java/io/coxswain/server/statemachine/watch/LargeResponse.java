package io.coxswain.server.statemachine.watch;

import io.coxswain.api.mvcc.Event;
import io.coxswain.server.storage.mvcc.Change;
import java.util.ArrayList;
import java.util.List;

/// Collects the events of one response of [LargeRevisions], within a size limit.
final class LargeResponse {
  private enum Kind {
    /// The limit applies to the events, and the rest follows in further fragments.
    FRAGMENT,

    /// The limit applies to the values, and the rest follows in fragments.
    WHOLE_IF_IT_FITS,

    /// The limit applies to the values, and further previous values are omitted.
    WHOLE
  }

  private final Kind kind;
  private final List<Event> events = new ArrayList<>();
  private long bytesLeft;
  private long previousBytes;
  private boolean omitsPreviousValues;

  private LargeResponse(Kind kind, long bytesMax) {
    this.kind = kind;
    this.bytesLeft = bytesMax;
  }

  static LargeResponse fragment(long bytesMax) {
    return new LargeResponse(Kind.FRAGMENT, bytesMax);
  }

  /// Returns a response for changes that are known to fit in memory without their previous values.
  ///
  /// @param valueBytesMax the limit on the new and previous values together
  /// @param joinsFragments whether the response may become a first fragment
  static LargeResponse whole(long valueBytesMax, boolean joinsFragments) {
    return new LargeResponse(joinsFragments ? Kind.WHOLE_IF_IT_FITS : Kind.WHOLE, valueBytesMax);
  }

  /// Adds the change's event, or returns false if it belongs in the next fragment.
  boolean tryAdd(Change change, boolean withPrevious) {
    // Large new values never displace the previous values that a shared revision would carry.
    boolean full = bytesLeft < 0 && previousBytes >= SharedRevision.PREVIOUS_BYTES_MAX;
    if (full && kind == Kind.WHOLE_IF_IT_FITS) {
      return false;
    }
    boolean omits = full && kind == Kind.WHOLE && withPrevious && !change.createsKey();
    Event event = SharedRevision.eventOf(change, withPrevious && !omits);
    int previous = event.getPrevKv().getSerializedSize();
    bytesLeft -=
        kind == Kind.FRAGMENT
            ? event.getSerializedSize() + SharedRevision.OVERHEAD_BYTES
            : event.getKv().getValue().size() + previous;
    if (kind == Kind.FRAGMENT && bytesLeft < 0 && !events.isEmpty()) {
      return false;
    }
    previousBytes += previous;
    omitsPreviousValues |= omits;
    events.add(event);
    return true;
  }

  List<Event> events() {
    return events;
  }

  boolean omitsPreviousValues() {
    return omitsPreviousValues;
  }
}
