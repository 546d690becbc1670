package io.coxswain.server.storage.wal;

import com.google.protobuf.InvalidProtocolBufferException;
import io.coxswain.api.raftpb.EntryType;
import io.coxswain.api.walpb.Snapshot;
import io.coxswain.raft.Entry;
import io.coxswain.raft.EntryBuffer;
import io.coxswain.raft.HardState;
import io.coxswain.raft.MemberId;
import io.coxswain.server.base.wire.PayloadCodec;
import io.coxswain.server.base.wire.UnreadableEntry;
import io.coxswain.server.storage.wal.RecoveredLog.TornTail;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Rebuilds the Raft log and hard state from WAL records, and rejects any sequence of records that
/// the writer cannot produce. This also detects a corrupt record type, which the CRC does not
/// cover.
final class LogContents {
  /// The records contradict each other.
  static final class Contradiction extends Exception {
    private static final long serialVersionUID = 1L;

    Contradiction(String message) {
      super(message);
    }

    Contradiction(String message, Throwable cause) {
      super(message, cause);
    }
  }

  /// The size of the newest entries that recovery keeps in memory. The Raft core reads older
  /// entries from the WAL on demand.
  private static final long TAIL_BYTES_MAX = 8 << 20;

  private final long catchUpEntries;
  private final EntryLocations entryLocations = new EntryLocations();
  private EntryBuffer entries = new EntryBuffer(0, 0);
  private @Nullable LogIdentity identity;
  private HardState hardState = HardState.INITIAL;
  private @Nullable LogSnapshot snapshot;

  private long segmentSequence;
  private long snapshotSequence;
  private int recordsInSegment;

  /// @param catchUpEntries the maximum number of entries to keep before the last snapshot
  LogContents(long catchUpEntries) {
    this.catchUpEntries = catchUpEntries;
  }

  void startSegment(SegmentName name) {
    if (identity == null) {
      entries = new EntryBuffer(Math.max(0, name.firstIndex() - 1), 0);
    }
    segmentSequence = name.sequence();
    recordsInSegment = 0;
  }

  /// Sequence of the segment that holds the last snapshot record.
  long snapshotSequence() {
    return snapshotSequence;
  }

  /// Whether the current segment's header (its CRC and metadata records) has been read.
  boolean isHeaderComplete() {
    return recordsInSegment >= 2;
  }

  EntryLocations entryLocations() {
    return entryLocations;
  }

  void replay(LogRecord record, EntryLocations.RecordLocation location) throws Contradiction {
    int number = recordsInSegment++;
    require(
        (number == 0) == (record.type() == RecordType.CRC),
        "a segment must have exactly one crc record, at its start");
    require(
        (number == 1) == (record.type() == RecordType.METADATA),
        "a segment must have exactly one metadata record, as its second record");
    byte[] data = record.data().unwrap();
    try {
      switch (record.type()) {
        case CRC -> {}
        case METADATA -> replayIdentity(LogIdentity.decode(data));
        case STATE -> replayHardState(io.coxswain.api.raftpb.HardState.parseFrom(data));
        case ENTRY -> replayEntry(decodeEntry(data), location);
        case SNAPSHOT -> replaySnapshot(Snapshot.parseFrom(data));
      }
    } catch (InvalidProtocolBufferException malformed) {
      throw new Contradiction("its data is not a valid " + record.type(), malformed);
    } catch (IllegalArgumentException invalid) {
      // The record is well-formed, but its values are out of range.
      throw new Contradiction(
          "its %s is invalid: %s".formatted(record.type(), invalid.getMessage()), invalid);
    }
  }

  /// Validates the result after the last record, and returns the recovered log.
  RecoveredLog finish(Optional<TornTail> tornTail) throws Contradiction {
    if (identity == null || snapshot == null) {
      throw new Contradiction("the start of the WAL is missing");
    }
    require(
        entries.baseIndex() <= snapshot.index(),
        "entries begin at %d, but the state store ends at %d",
        entries.firstIndex(),
        snapshot.index());
    ensureBaseTerm(snapshot);
    long commit = Math.max(hardState.commit(), snapshot.index());
    long last = entries.lastIndex();
    require(commit <= last, "entry %d was committed, but the last is %d", commit, last);
    return new RecoveredLog(identity, hardStateAt(commit, snapshot), snapshot, entries, tornTail);
  }

  /// Ensures that the term of the entry before the first recovered one is known, because an append
  /// to a follower needs it. If that entry's segment was deleted, the first recovered entry is
  /// dropped, and only its index and term are kept.
  private void ensureBaseTerm(LogSnapshot base) {
    long before = entries.baseIndex();
    if (before == base.index()) {
      entries.setBaseTerm(base.term());
    } else if (before > 0 && entries.termAt(before) == 0) {
      entries.dropThrough(before + 1);
      entryLocations.dropThrough(before + 1);
    }
  }

  /// Returns the hard state, with its term raised to that of the last entry or snapshot if needed.
  /// The hard state is written last in a batch, so a power loss can keep the entries of a new term
  /// and lose the hard state that records this term. No vote is lost that way, because a vote is
  /// fsynced with its term before it is sent.
  private HardState hardStateAt(long commit, LogSnapshot base) {
    long last = entries.lastIndex();
    long lastTerm = last == base.index() ? base.term() : entries.termAt(last);
    return lastTerm > hardState.term()
        ? new HardState(lastTerm, MemberId.NONE, commit)
        : new HardState(hardState.term(), hardState.vote(), commit);
  }

  private void replayIdentity(LogIdentity found) throws Contradiction {
    require(
        identity == null || identity.equals(found),
        "it belongs to %s, the segments before it to %s",
        found,
        String.valueOf(identity));
    identity = found;
  }

  private void replayHardState(io.coxswain.api.raftpb.HardState state) throws Contradiction {
    require(state.hasTerm() && state.hasVote() && state.hasCommit(), "it is not a hard state");
    require(
        state.getTerm() >= hardState.term() && state.getCommit() >= hardState.commit(),
        "the hard state regresses from %s",
        hardState);
    hardState = new HardState(state.getTerm(), state.getVote(), state.getCommit());
  }

  /// Decodes the data of an entry record.
  static Entry decodeEntry(byte[] data) throws Contradiction, InvalidProtocolBufferException {
    io.coxswain.api.raftpb.Entry raw = io.coxswain.api.raftpb.Entry.parseFrom(data);
    // The type field is optional. Protobuf stores an unknown type among the unknown fields.
    boolean known = raw.getUnknownFields().asMap().isEmpty();
    require(known && raw.hasTerm() && raw.hasIndex(), "it is not an entry");
    return decode(raw.getTerm(), raw.getIndex(), raw.getType(), raw.getData().toByteArray());
  }

  private void replayEntry(Entry entry, EntryLocations.RecordLocation location)
      throws Contradiction {
    long index = entry.index();
    boolean afterSnapshot = snapshot == null || index > snapshot.index();
    require(afterSnapshot, "entry %d follows a snapshot that already covers it", index);
    require(index > hardState.commit(), "entry %d was already committed", index);
    if (index <= entries.baseIndex()) {
      // An entry in the oldest remaining segment may overwrite entries whose segment was deleted.
      // Restart the recovered log at this entry.
      entries = new EntryBuffer(index - 1, 0);
    }
    require(
        index <= entries.lastIndex() + 1, "entry %d follows entry %d", index, entries.lastIndex());
    entries.truncateAfter(index - 1);
    entries.add(entry);
    entries.evict(index, TAIL_BYTES_MAX);
    entryLocations.put(index, location);
  }

  private static Entry decode(long term, long index, EntryType type, byte[] data)
      throws Contradiction {
    try {
      return new Entry(term, index, PayloadCodec.decode(type, data));
    } catch (UnreadableEntry | IllegalArgumentException unreadable) {
      throw new Contradiction(
          "entry %d cannot be read: %s".formatted(index, unreadable.getMessage()), unreadable);
    }
  }

  private void replaySnapshot(Snapshot raw) throws Contradiction {
    LogSnapshot next =
        new LogSnapshot(
            raw.getIndex(),
            raw.getTerm(),
            raw.getConfState().getVotersList(),
            raw.getConfState().getLearnersList());
    require(
        snapshot == null || next.index() >= snapshot.index(),
        "the snapshot at %d is older than the one before it",
        next.index());
    snapshot = next;
    snapshotSequence = segmentSequence;
    if (next.index() < entries.baseIndex()) {
      return; // A newer snapshot record must follow, because the log starts after this one.
    }
    if (next.index() == entries.baseIndex()) {
      entries.setBaseTerm(next.term());
    } else if (entries.termAt(next.index()) == next.term()) {
      long dropIndex = next.index() - catchUpEntries;
      if (dropIndex > entries.baseIndex()) {
        entries.dropThrough(dropIndex);
      }
    } else {
      // This snapshot was installed from the leader, so it replaces the whole log.
      entries.reset(next.index(), next.term());
    }
    entryLocations.dropThrough(entries.baseIndex());
  }

  @SuppressWarnings("AnnotateFormatMethod") // all format strings are in this class
  private static void require(boolean condition, String format, Object... details)
      throws Contradiction {
    if (!condition) {
      throw new Contradiction(format.formatted(details));
    }
  }
}
