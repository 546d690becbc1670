package io.coxswain.server.statemachine.watch;

import com.google.protobuf.ByteString;
import io.coxswain.api.mvcc.Event;
import io.coxswain.server.base.world.StateStore;
import io.coxswain.server.storage.mvcc.Change;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A revision whose events are created once and shared by all watchers. The lazily created events
/// are confined to the watch lane. Everything else may be read by any thread.
final class SharedRevision {
  /// The object overhead of a change, rounded up.
  static final int OVERHEAD_BYTES = 200;

  /// The size limit on the previous values (`prev_kv`) that the watchers of one revision share.
  /// Otherwise, deleting a large range would load all its values at once. [LargeRevisions] serves the
  /// watchers that need more, one at a time.
  static final long PREVIOUS_BYTES_MAX = 4 << 20;

  private final long revision;
  private final List<Change> changes;
  private final long bytes;
  private final @Nullable Event[] plain;
  private final @Nullable Event[] withPrevious;
  private long previousBytes;

  SharedRevision(AppliedRevision applied) {
    this.revision = applied.revision();
    this.changes = applied.changes();
    long sum = 0;
    for (Change change : changes) {
      sum += bytesOf(change);
    }
    this.bytes = sum;
    this.plain = new Event[changes.size()];
    this.withPrevious = new Event[changes.size()];
  }

  static long bytesOf(Change change) {
    return OVERHEAD_BYTES + change.retainedBytes();
  }

  long revision() {
    return revision;
  }

  /// Returns the approximate memory size.
  long bytes() {
    return bytes;
  }

  int size() {
    return changes.size();
  }

  ByteString keyAt(int position) {
    return changes.get(position).keyValue().getKey();
  }

  boolean isDeleteAt(int position) {
    return changes.get(position).isDelete();
  }

  /// Whether [#eventAt] returns the event with any previous value that it has. It does not beyond
  /// [#PREVIOUS_BYTES_MAX], or if the value is compacted or damaged. Only the watch lane may call it.
  boolean canSharePreviousValueAt(int position) {
    return changes.get(position).createsKey()
        || ((previousBytes < PREVIOUS_BYTES_MAX || withPrevious[position] != null)
            && eventAt(position, true).hasPrevKv());
  }

  /// Returns the cached event at a position, with `prev_kv` if `withPrevious` is true. Only the watch
  /// lane may call it.
  Event eventAt(int position, boolean withPrevious) {
    @Nullable Event[] cache = withPrevious ? this.withPrevious : plain;
    Event event = cache[position];
    if (event == null) {
      event = eventOf(changes.get(position), withPrevious);
      previousBytes += event.getPrevKv().getSerializedSize();
      cache[position] = event;
    }
    return event;
  }

  /// Omits a damaged previous value. [LargeRevisions] then cancels the watchers that need it.
  private static Event eventOf(Change change, boolean withPrevious) {
    try {
      return change.toEvent(withPrevious);
    } catch (UncheckedIOException failure) {
      if (StateStore.Damaged.findIn(failure).isEmpty()) {
        throw failure;
      }
      return change.toEvent(false);
    }
  }

  List<Change> changes() {
    return changes;
  }

  /// Returns the size of the previous values in the cached events. Only the watch lane may call it.
  long previousValueBytes() {
    return previousBytes;
  }

  /// Drops the cached previous values, because [#bytes()] does not count them. They are read again
  /// if needed. Watch lane only.
  void dropPreviousValues() {
    if (previousBytes > 0) {
      Arrays.fill(withPrevious, null);
      previousBytes = 0;
    }
  }
}
