package io.coxswain.server.storage.mvcc;

import io.coxswain.api.mvcc.Event;
import io.coxswain.api.mvcc.KeyValue;
import io.coxswain.server.storage.mvcc.index.KeyMeta;
import io.coxswain.server.storage.mvcc.index.Revision;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The change of one key at one revision. Immutable. The previous value is loaded on demand.
public final class Change {
  /// The memory overhead of an unpublished change and its records, excluding key and values.
  static final int OVERHEAD_BYTES = 500;

  private final Revision revision;
  private final boolean delete;
  private final KeyValue keyValue;
  private final @Nullable KeyMeta before;
  private final int previousBytes;
  private final Supplier<Optional<KeyValue>> previous;

  /// A change that is read from the history.
  Change(
      Revision revision, boolean delete, KeyValue keyValue, Supplier<Optional<KeyValue>> previous) {
    this(revision, delete, keyValue, null, 0, previous);
  }

  /// @param before null if the key did not exist
  /// @param previousBytes the memory that `previous` retains
  Change(
      Revision revision,
      boolean delete,
      KeyValue keyValue,
      @Nullable KeyMeta before,
      int previousBytes,
      Supplier<Optional<KeyValue>> previous) {
    this.revision = revision;
    this.delete = delete;
    this.keyValue = keyValue;
    this.before = before;
    this.previousBytes = previousBytes;
    this.previous = previous;
  }

  public Revision revision() {
    return revision;
  }

  public boolean isDelete() {
    return delete;
  }

  /// Whether this is a put of a key that did not exist, and so has no previous value.
  public boolean createsKey() {
    return keyValue.getVersion() == 1;
  }

  /// Returns the value of `mvccpb.Event.kv`. For a deletion, it has only the key and the revision.
  public KeyValue keyValue() {
    return keyValue;
  }

  /// Returns the key's previous lease; 0 if it had none or the change was read from the history.
  public long previousLease() {
    return before == null ? 0 : before.lease();
  }

  /// Returns the key's previous mod revision; 0 if it had none or the change was read from the
  /// history.
  public long previousModRevision() {
    return before == null ? 0 : before.modRevision().main();
  }

  /// The bytes of the key and the values that this change retains.
  public long retainedBytes() {
    return (long) keyValue.getSerializedSize() + previousBytes;
  }

  /// Returns how many records this change counts as in [KvWrites#compactStep].
  public int compactionWeight() {
    return ReadCost.smallRecordsPer(keyValue.getSerializedSize());
  }

  /// Returns the memory that this change uses until it is written.
  public long memoryBytesUntilWritten() {
    return OVERHEAD_BYTES + retainedBytes();
  }

  /// Returns the previous key-value, or empty if the key did not exist or that revision is
  /// compacted. May read the state store.
  public Optional<KeyValue> previousKeyValue() {
    return previous.get();
  }

  /// Converts this change to a watch event.
  ///
  /// @param withPrevious whether to set `prev_kv`, which may read the state store
  public Event toEvent(boolean withPrevious) {
    Event.Builder event =
        Event.newBuilder()
            .setType(delete ? Event.EventType.DELETE : Event.EventType.PUT)
            .setKv(keyValue);
    if (withPrevious) {
      previousKeyValue().ifPresent(event::setPrevKv);
    }
    return event.build();
  }

  @Override
  public String toString() {
    return "%s %s %s"
        .formatted(revision, delete ? "delete" : "put", keyValue.getKey().toStringUtf8());
  }
}
