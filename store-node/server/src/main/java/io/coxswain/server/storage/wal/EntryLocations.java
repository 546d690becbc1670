package io.coxswain.server.storage.wal;

import java.util.ArrayList;
import java.util.List;

/// Maps each log index to the location of its WAL record, so that entries can be read individually.
///
/// It uses about 40 bytes per entry. An entry is removed when it is overwritten or released.
final class EntryLocations {
  /// @param sequence the sequence number of the record's segment
  /// @param offset the offset of the record's frame
  /// @param crcBefore the rolling CRC before the record, which is needed to verify its CRC
  record RecordLocation(long sequence, long offset, int crcBefore) {}

  private final List<RecordLocation> places = new ArrayList<>();
  private long baseIndex;

  /// Returns the index just before the first tracked entry.
  long baseIndex() {
    return baseIndex;
  }

  long lastIndex() {
    return baseIndex + places.size();
  }

  RecordLocation get(long index) {
    return places.get(Math.toIntExact(index - baseIndex - 1));
  }

  /// Records the location of a new entry, which replaces all entries at or after its index.
  void put(long index, RecordLocation location) {
    if (index <= baseIndex || index > lastIndex() + 1) {
      reset(index - 1);
    }
    places.subList(Math.toIntExact(index - baseIndex - 1), places.size()).clear();
    places.add(location);
  }

  /// Removes the entries up to and including `index`.
  void dropThrough(long index) {
    if (index >= lastIndex()) {
      reset(index);
    } else if (index > baseIndex) {
      places.subList(0, Math.toIntExact(index - baseIndex)).clear();
      baseIndex = index;
    }
  }

  /// Removes all entries and continues after `index`, as when a snapshot replaces the log.
  void reset(long index) {
    places.clear();
    baseIndex = index;
  }
}
