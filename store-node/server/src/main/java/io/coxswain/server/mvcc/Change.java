package io.coxswain.server.mvcc;

import io.coxswain.api.mvcc.Event;
import io.coxswain.api.mvcc.KeyValue;
import io.coxswain.server.mvcc.index.KeyMeta;
import io.coxswain.server.mvcc.index.Revision;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// One key's change at one revision. Immutable; what came before is read only when somebody asks.
public final class Change {
  /// The memory of an unpublished change and its records, beside the key and the values.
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

  /// Its place in the history.
  public Revision revision() {
    return revision;
  }

  /// Whether the key's life ended here.
  public boolean isDelete() {
    return delete;
  }

  /// What `mvccpb.Event.kv` holds: the new state, or for a deletion the key and the revision only.
  public KeyValue keyValue() {
    return keyValue;
  }

  /// The lease that held the key until this change; 0 = none, or the change was read from the history.
  public long leaseBefore() {
    return before == null ? 0 : before.lease();
  }

  /// The revision that this change replaced; 0 if none, or if it was read from the history.
  public long revisionBefore() {
    return before == null ? 0 : before.modified().main();
  }

  /// The bytes of the key and the values that this change retains.
  public long retainedBytes() {
    return (long) keyValue.getSerializedSize() + previousBytes;
  }

  /// The memory that it takes until it is written.
  public long unwrittenBytes() {
    return OVERHEAD_BYTES + retainedBytes();
  }

  /// The state that this change replaced; empty if the key did not live or that state was compacted.
  /// May read the state store.
  public Optional<KeyValue> previous() {
    return previous.get();
  }

  /// As watchers see it.
  ///
  /// @param withPrevious fill `prev_kv`, which may read the state store
  public Event toEvent(boolean withPrevious) {
    Event.Builder event =
        Event.newBuilder()
            .setType(delete ? Event.EventType.DELETE : Event.EventType.PUT)
            .setKv(keyValue);
    if (withPrevious) {
      previous().ifPresent(event::setPrevKv);
    }
    return event.build();
  }

  @Override
  public String toString() {
    return "%s %s %s"
        .formatted(revision, delete ? "delete" : "put", keyValue.getKey().toStringUtf8());
  }
}
