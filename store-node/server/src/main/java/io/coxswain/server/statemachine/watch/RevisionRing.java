package io.coxswain.server.statemachine.watch;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A ring buffer of the latest consecutive revisions, bounded by bytes. It serves synced and
/// slightly lagging watchers. The applier appends and the watch lane reads. Thread-safe.
final class RevisionRing {
  private static final int INITIAL_SLOTS = 64;

  private final long bytesMax;

  /// Holds the revisions `firstRevision` to `lastRevision` without gaps. Revision r is at index r modulo the
  /// length, which is a power of two. This field and those below are guarded by `this`.
  private @Nullable SharedRevision[] slots = new SharedRevision[INITIAL_SLOTS];

  private long bytes;
  private long first;
  private long last;

  /// @param bytesMax the size limit; the newest revision is kept even if it alone exceeds it
  /// @param last the store's current revision
  RevisionRing(long bytesMax, long last) {
    this.bytesMax = bytesMax;
    this.first = last + 1;
    this.last = last;
  }

  /// Adds the next revision, and evicts the oldest revisions while the ring exceeds its size limit.
  synchronized void append(AppliedRevision applied) {
    if (applied.revision() != last + 1) {
      throw new IllegalStateException(
          "revision %d follows %d in the watch ring: watchers would miss changes"
              .formatted(applied.revision(), last));
    }
    if (last - first + 1 == slots.length) {
      grow();
    }
    SharedRevision shared = new SharedRevision(applied);
    last = shared.revision();
    slots[slotOf(last)] = shared;
    bytes += shared.bytes();
    while (bytes > bytesMax && first < last) {
      bytes -= revisionAt(first).bytes();
      slots[slotOf(first)] = null;
      first++;
    }
  }

  /// Empties the ring and continues after `revision`, for example when a snapshot has replaced the
  /// store.
  synchronized void restart(long revision) {
    slots = new SharedRevision[INITIAL_SLOTS];
    bytes = 0;
    first = revision + 1;
    last = revision;
  }

  synchronized long bytes() {
    return bytes;
  }

  /// Returns the latest revision.
  synchronized long lastRevision() {
    return last;
  }

  /// The oldest revision that can be read; `lastRevision() + 1` if none.
  synchronized long firstRevision() {
    return first;
  }

  /// Returns consecutive revisions starting at `from`, until they reach `bytesWanted`. The list is
  /// empty if `from` is not in the ring.
  synchronized List<SharedRevision> read(long from, long bytesWanted) {
    List<SharedRevision> found = new ArrayList<>();
    if (from < first) {
      return found;
    }
    long left = bytesWanted;
    for (long revision = from; revision <= last && left > 0; revision++) {
      SharedRevision next = revisionAt(revision);
      found.add(next);
      left -= next.bytes();
    }
    return found;
  }

  private void grow() {
    @Nullable SharedRevision[] larger = new SharedRevision[slots.length * 2];
    for (long revision = first; revision <= last; revision++) {
      larger[(int) (revision & (larger.length - 1))] = revisionAt(revision);
    }
    slots = larger;
  }

  private SharedRevision revisionAt(long revision) {
    return requireNonNull(slots[slotOf(revision)]);
  }

  private int slotOf(long revision) {
    return (int) (revision & (slots.length - 1));
  }
}
