package io.coxswain.server.frontend.api;

import com.google.protobuf.ByteString;
import io.coxswain.api.mvcc.KeyValue;
import io.coxswain.server.storage.mvcc.RangeQuery;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/// The current keys of a [FakeMember], without history.
final class FakeKeys {
  private final NavigableMap<ByteString, KeyValue> keys =
      new TreeMap<>(ByteString.unsignedLexicographicalComparator());

  void put(KeyValue pair) {
    keys.put(pair.getKey(), pair);
  }

  Collection<KeyValue> inRange(RangeQuery query) {
    if (query.rangeEnd().isEmpty()) {
      return Optional.ofNullable(keys.get(query.key())).map(List::of).orElse(List.of());
    }
    boolean open = query.rangeEnd().size() == 1 && query.rangeEnd().byteAt(0) == 0;
    Comparator<ByteString> order = ByteString.unsignedLexicographicalComparator();
    if (!open && order.compare(query.key(), query.rangeEnd()) >= 0) {
      return List.of();
    }
    return (open
            ? keys.tailMap(query.key(), true)
            : keys.subMap(query.key(), true, query.rangeEnd(), false))
        .values();
  }
}
