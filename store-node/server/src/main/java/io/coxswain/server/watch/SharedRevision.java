package io.coxswain.server.watch;

import com.google.protobuf.ByteString;
import io.coxswain.api.mvcc.Event;
import io.coxswain.server.mvcc.Change;
import io.coxswain.server.world.StateStore;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A revision as the watch room passes it round: each event is made once, whoever and how many receive
/// it. Its lazy parts belong to the watch lane; everything else may be read by any thread.
final class SharedRevision {
  /// What a change costs beside its bytes, rounded up.
  static final int OVERHEAD_BYTES = 200;

  /// How much of previous values one revision's events carry; what is beyond is left out, as if it were compacted. Deleting a large
  /// range would else bring all of it into memory at once.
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

  /// Roughly what it holds in memory.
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

  /// Watch lane only.
  Event eventAt(int position, boolean previous) {
    @Nullable Event[] made = previous ? withPrevious : plain;
    Event event = made[position];
    if (event == null) {
      event = eventOf(changes.get(position), previous && previousBytes < PREVIOUS_BYTES_MAX);
      previousBytes += event.getPrevKv().getSerializedSize();
      made[position] = event;
    }
    return event;
  }

  /// A previous value that is damaged is left out, as if it were compacted.
  private static Event eventOf(Change change, boolean previous) {
    try {
      return change.toEvent(previous);
    } catch (UncheckedIOException failure) {
      if (StateStore.Damaged.in(failure).isEmpty()) {
        throw failure;
      }
      return change.toEvent(false);
    }
  }

  /// Bytes of previous values that were read for its events. Watch lane only.
  long previousBytes() {
    return previousBytes;
  }

  /// Lets go of previous values, which nobody counts in [#bytes()]: whoever wants them later reads them again. Watch lane only.
  void forgetPrevious() {
    if (previousBytes > 0) {
      Arrays.fill(withPrevious, null);
      previousBytes = 0;
    }
  }
}
