package io.coxswain.server.sim.model;

import com.google.protobuf.ByteString;
import io.coxswain.api.mvcc.Event;
import io.coxswain.api.mvcc.KeyValue;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/// Every change of every key. Nothing is ever compacted here.
public final class KeyHistory {
  /// As a range end: all keys from the first one on. As a key: the smallest one.
  public static final ByteString UNBOUNDED = ByteString.copyFrom(new byte[1]);

  static final Comparator<ByteString> BYTEWISE = ByteString.unsignedLexicographicalComparator();

  private final NavigableMap<ByteString, NavigableMap<Long, Event>> byKey = new TreeMap<>(BYTEWISE);
  private final NavigableMap<Long, List<Event>> byRevision = new TreeMap<>();

  /// Whether a key lies in a range, given as in etcd's requests.
  public static boolean isWithin(ByteString key, ByteString from, ByteString end) {
    return end.isEmpty()
        ? key.equals(from)
        : BYTEWISE.compare(key, from) >= 0
            && (end.equals(UNBOUNDED) || BYTEWISE.compare(key, end) < 0);
  }

  void add(Event event) {
    long revision = event.getKv().getModRevision();
    byKey.computeIfAbsent(event.getKv().getKey(), _ -> new TreeMap<>()).put(revision, event);
    byRevision.computeIfAbsent(revision, _ -> new ArrayList<>()).add(event);
  }

  /// Whether a revision has events.
  public boolean has(long revision) {
    return byRevision.containsKey(revision);
  }

  /// The keys of a range at a revision, in order.
  public List<KeyValue> range(ByteString from, ByteString end, long revision) {
    List<KeyValue> found = new ArrayList<>();
    for (var versions : byKey.tailMap(from).entrySet()) {
      if (!isWithin(versions.getKey(), from, end)) {
        break;
      }
      Map.Entry<Long, Event> last = versions.getValue().floorEntry(revision);
      if (last != null && last.getValue().getType() == Event.EventType.PUT) {
        found.add(last.getValue().getKv());
      }
    }
    return found;
  }

  /// The events of the revisions in `(after, through]`, each with the value that it replaced.
  public List<Event> events(long after, long through) {
    List<Event> events = new ArrayList<>();
    byRevision
        .subMap(after, false, Math.max(after, through), true)
        .values()
        .forEach(events::addAll);
    return events;
  }

  KeyHistory copyThrough(long revision) {
    KeyHistory copy = new KeyHistory();
    events(0, revision).forEach(copy::add);
    return copy;
  }
}
