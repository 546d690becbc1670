package io.coxswain.server.storage.mvcc;

import com.google.protobuf.ByteString;
import io.coxswain.api.mvcc.KeyValue;
import io.coxswain.server.base.world.StateStore;
import io.coxswain.server.base.world.StateStore.Cursor;
import io.coxswain.server.base.world.StateStore.Family;
import io.coxswain.server.storage.mvcc.index.Revision;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Reads changes back from the `HISTORY` family.
final class HistoryCursor implements ChangeCursor {
  /// Finds the key-value that a change at revision `main` replaced.
  interface PreviousValues {
    Optional<KeyValue> find(ByteString key, long main, Revision previous);
  }

  private final PreviousValues previousValues;
  private final Runnable release;
  private final Cursor cursor;
  private @Nullable Change change;

  /// @param to the last main revision to return
  /// @param release called when this cursor is closed
  HistoryCursor(
      PreviousValues previousValues, StateStore.View view, long from, long to, Runnable release) {
    this.previousValues = previousValues;
    this.release = release;
    this.cursor =
        view.scan(
            Family.HISTORY,
            HistoryKey.firstKeyOf(from),
            Optional.of(HistoryKey.firstKeyOf(Math.max(from, to + 1))));
  }

  @Override
  public boolean next() {
    try {
      return advanceToChange(cursor.next());
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read the history", e);
    }
  }

  @Override
  public boolean skipTo(long main, long sub) {
    try {
      return advanceToChange(cursor.seek(new HistoryKey(new Revision(main, sub), false).encode()));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read the history", e);
    }
  }

  /// Skips revision markers and loads the next change. Returns false if there is none.
  private boolean advanceToChange(boolean positioned) throws IOException {
    change = null;
    for (boolean more = positioned; more; more = cursor.next()) {
      HistoryRecord record = HistoryRecord.decode(cursor.value());
      if (!record.isRevisionMarker()) {
        change = toChange(record);
        return true;
      }
    }
    return false;
  }

  @Override
  public Change change() {
    if (change == null) {
      throw new IllegalStateException("the cursor is not positioned on a change");
    }
    return change;
  }

  @Override
  public void close() {
    cursor.close();
    release.run();
  }

  private Change toChange(HistoryRecord record) {
    HistoryKey at = HistoryKey.decode(cursor.key());
    long main = at.revision().main();
    KeyValue keyValue = record.keyValue();
    ByteString key = keyValue.getKey();
    if (at.tombstone()) {
      keyValue = KeyValue.newBuilder().setKey(key).setModRevision(main).build();
    }
    // Copy these to locals, so that the lambda retains neither this cursor nor the record, which
    // holds a second copy of the value.
    Revision previous = record.previousRevision();
    PreviousValues source = previousValues;
    return new Change(
        at.revision(), at.tombstone(), keyValue, () -> source.find(key, main, previous));
  }
}
