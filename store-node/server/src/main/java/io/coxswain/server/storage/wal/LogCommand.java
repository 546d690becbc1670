package io.coxswain.server.storage.wal;

import static java.util.Objects.requireNonNull;

import io.coxswain.raft.Entry;
import io.coxswain.raft.HardState;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// A command for the WAL writer, which executes commands in order.
public sealed interface LogCommand {

  /// Persists one `Ready` of the Raft core.
  ///
  /// @param sequence the number of this write, which is reported once it is durable
  /// @param entries the new entries; the first replaces all entries at or after its index
  /// @param hardState the new hard state, if it changed
  /// @param mustSync whether an fsync is needed at once; if not, the write can share a later fsync
  record Write(long sequence, List<Entry> entries, Optional<HardState> hardState, boolean mustSync)
      implements LogCommand {
    public Write {
      entries = List.copyOf(entries);
      requireNonNull(hardState, "hardState is null");
    }
  }

  /// Reads entries, as [WriteAheadLog#read(long, long)] does, once earlier writes are durable.
  record Read(long from, long bytesMax) implements LogCommand {}

  /// Reads entries for a backup, and passes them to the consumer on the WAL writer lane.
  record Copy(long from, long bytesMax, Consumer<List<Entry>> consumer) implements LogCommand {}

  /// Writes a snapshot record after the state store has been flushed up to `snapshot`, and deletes
  /// obsolete segments.
  ///
  /// @param catchUpEntries the number of entries before the snapshot to keep for lagging followers,
  ///     subject to a size limit
  /// @param heldAfter all entries after this index are kept, regardless of their size
  record Release(LogSnapshot snapshot, long catchUpEntries, long heldAfter) implements LogCommand {
    public Release(LogSnapshot snapshot, long catchUpEntries) {
      this(snapshot, catchUpEntries, Long.MAX_VALUE);
    }

    public Release {
      requireNonNull(snapshot, "snapshot is null");
    }
  }

  /// Writes the record of a snapshot that replaces the state, so that the log continues after it.
  /// Runs `onDisk` once the record is durable.
  record Install(LogSnapshot snapshot, Runnable onDisk) implements LogCommand {
    public Install {
      requireNonNull(snapshot, "snapshot is null");
      requireNonNull(onDisk, "onDisk is null");
    }
  }
}
