package io.coxswain.server.base.keys;

import com.google.common.collect.Range;
import com.google.common.collect.RangeSet;
import com.google.common.collect.TreeRangeSet;
import com.google.protobuf.ByteString;
import java.util.List;
import java.util.Optional;

/// A set of keys, stored as ranges. Adjacent and overlapping ranges are merged, so several together
/// can cover a range that none covers alone.
///
/// Threads may share a set once all ranges have been added.
public final class KeyRangeSet {
  private final RangeSet<Key> ranges = TreeRangeSet.create();

  private record Key(ByteString bytes) implements Comparable<Key> {
    @Override
    public int compareTo(Key other) {
      return KeyRange.BYTEWISE.compare(bytes, other.bytes);
    }
  }

  /// Adds the keys of a range. A range that ends at or before its first key adds none.
  public void add(KeyRange range) {
    if (!range.isEmpty()) {
      ranges.add(toGuavaRange(range));
    }
  }

  public void addAll(KeyRangeSet other) {
    ranges.addAll(other.ranges);
  }

  public boolean contains(ByteString key) {
    return ranges.contains(new Key(key));
  }

  /// The merged range that holds a key, or empty if the key is not in the set.
  public Optional<KeyRange> rangeContaining(ByteString key) {
    return Optional.ofNullable(ranges.rangeContaining(new Key(key))).map(KeyRangeSet::toKeyRange);
  }

  /// Whether this set contains every key of `range`. An empty range counts as covered only if the
  /// set contains its start key.
  public boolean covers(KeyRange range) {
    return range.isEmpty() ? contains(range.from()) : ranges.encloses(toGuavaRange(range));
  }

  /// Returns the disjoint parts of this set that lie in `range`. The range must not be empty.
  public List<KeyRange> intersection(KeyRange range) {
    return ranges.subRangeSet(toGuavaRange(range)).asRanges().stream()
        .map(KeyRangeSet::toKeyRange)
        .toList();
  }

  /// The number of ranges after merging.
  public int size() {
    return ranges.asRanges().size();
  }

  private static KeyRange toKeyRange(Range<Key> range) {
    return new KeyRange(
        range.lowerEndpoint().bytes(),
        range.hasUpperBound() ? Optional.of(range.upperEndpoint().bytes()) : Optional.empty());
  }

  private static Range<Key> toGuavaRange(KeyRange range) {
    Key from = new Key(range.from());
    return range.to().isPresent()
        ? Range.closedOpen(from, new Key(range.to().get()))
        : Range.atLeast(from);
  }
}
