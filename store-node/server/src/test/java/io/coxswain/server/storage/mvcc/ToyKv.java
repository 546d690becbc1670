package io.coxswain.server.storage.mvcc;

import com.google.protobuf.ByteString;
import io.coxswain.api.mvcc.KeyValue;
import io.coxswain.server.base.world.StateStore;
import io.coxswain.server.storage.mvcc.index.Revision;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// A store that is nothing but its list of changes, for rooms that only want to see changes go by.
public final class ToyKv {
  private final List<Change> all = new ArrayList<>();
  private final Map<ByteString, KeyValue> living = new HashMap<>();
  private final Map<Revision, KeyValue> previous = new HashMap<>();
  private final List<RevisionScan> scans = new ArrayList<>();
  private boolean damaged;
  private long revision = 1;
  private long compacted;

  public long revision() {
    return revision;
  }

  public long compacted() {
    return compacted;
  }

  /// Puts all keys in one revision, each with `value`; a key that starts with `-` is deleted instead.
  public List<Change> apply(String value, String... keys) {
    revision++;
    List<Change> changes = new ArrayList<>();
    for (String key : keys) {
      Revision at = new Revision(revision, changes.size());
      changes.add(
          key.startsWith("-")
              ? delete(at, ByteString.copyFromUtf8(key.substring(1)))
              : put(at, ByteString.copyFromUtf8(key), ByteString.copyFromUtf8(value)));
    }
    all.addAll(changes);
    return changes;
  }

  public void compact(long at) {
    compacted = at;
    all.removeIf(change -> change.revision().main() < at);
  }

  /// As `MvccStore` answers it.
  public ChangeCursor historyFrom(long from) {
    if (from < compacted) {
      throw new KvReads.RevisionCompacted(from, compacted);
    }
    return cursorOver(changesFrom(from));
  }

  /// As `MvccStore` answers it.
  public RevisionScan scanRevision(long main) {
    if (main < compacted) {
      throw new KvReads.RevisionCompacted(main, compacted);
    }
    boolean hasPrevious = main > compacted;
    List<Change> pinned =
        changesFrom(main).stream()
            .map(change ->
                new Change(
                    change.revision(),
                    change.isDelete(),
                    change.keyValue(),
                    () -> hasPrevious ? readPrevious(change.revision()) : Optional.empty()))
            .toList();
    RevisionScan scan = new RevisionScan(main, hasPrevious, _ -> cursorOver(pinned), () -> {});
    scans.add(scan);
    return scan;
  }

  /// The scans that pin a revision.
  public List<RevisionScan> openScans() {
    return scans.stream().filter(scan -> !scan.isClosed()).toList();
  }

  /// Makes every previous value unreadable.
  public void damagePreviousValues() {
    damaged = true;
  }

  private List<Change> changesFrom(long from) {
    return all.stream().filter(change -> change.revision().main() >= from).toList();
  }

  private Change newChange(Revision at, boolean delete, KeyValue now, Optional<KeyValue> before) {
    before.ifPresent(value -> previous.put(at, value));
    return new Change(
        at, delete, now, () -> at.main() > compacted ? readPrevious(at) : Optional.empty());
  }

  private Optional<KeyValue> readPrevious(Revision at) {
    if (damaged && previous.containsKey(at)) {
      throw new UncheckedIOException(new StateStore.Damaged("a wrong checksum", null));
    }
    return Optional.ofNullable(previous.get(at));
  }

  private static ChangeCursor cursorOver(List<Change> list) {
    Iterator<Change> changes = list.iterator();
    return new ChangeCursor() {
      private Optional<Change> at = Optional.empty();

      @Override
      public boolean next() {
        at = changes.hasNext() ? Optional.of(changes.next()) : Optional.empty();
        return at.isPresent();
      }

      @Override
      public Change change() {
        return at.orElseThrow();
      }

      @Override
      public void close() {}
    };
  }

  private Change put(Revision at, ByteString key, ByteString value) {
    Optional<KeyValue> before = Optional.ofNullable(living.get(key));
    KeyValue now =
        KeyValue.newBuilder()
            .setKey(key)
            .setValue(value)
            .setModRevision(at.main())
            .setCreateRevision(before.map(KeyValue::getCreateRevision).orElse(at.main()))
            .setVersion(before.map(KeyValue::getVersion).orElse(0L) + 1)
            .build();
    living.put(key, now);
    return newChange(at, false, now, before);
  }

  private Change delete(Revision at, ByteString key) {
    Optional<KeyValue> before = Optional.ofNullable(living.remove(key));
    KeyValue now = KeyValue.newBuilder().setKey(key).setModRevision(at.main()).build();
    return newChange(at, true, now, before);
  }
}
