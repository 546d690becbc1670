package io.coxswain.server.storage.wal;

import io.coxswain.raft.Entry;
import io.coxswain.raft.HardState;
import io.coxswain.server.base.fault.FaultCode;
import io.coxswain.server.base.fault.StoreFault;
import io.coxswain.server.base.world.Disk;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.List;

/// A member's WAL, open for appending. Not thread-safe: only the WAL writer uses it.
///
/// A batch is everything appended between two fsyncs. It is durable only once [#sync()] returns; an
/// earlier crash may keep any part of it.
///
/// Any failed write or fsync is a `LOG_WRITE_FAILED` fault. The contents of the file are then
/// unknown, because the kernel may drop the dirty pages and report success for the next fsync. The
/// process must exit and recover by reading the WAL.
public final class WriteAheadLog implements Closeable {
  /// The size at which a new segment is started. The last batch of a segment may exceed it.
  public static final long SEGMENT_BYTES = 64L << 20;

  /// The maximum number of segments kept for lagging followers, including the current segment.
  private static final int CATCH_UP_SEGMENTS = 3;

  private static final String TEMP_SUFFIX = ".tmp";
  private static final String NEXT_SEGMENT = "next" + TEMP_SUFFIX;

  private final Disk disk;
  private final String directory;
  private final long segmentBytes;
  private final LogIdentity identity;
  private final ArrayDeque<SegmentName> segments;
  private final SegmentOutput output;
  private final EntryLocations entryLocations;
  private Disk.File tail;
  private HardState hardState;

  /// Index of the last entry appended, or of a snapshot beyond it.
  private long lastIndex;

  private boolean unsynced;

  /// The offset in the current segment at which the current batch starts.
  private long batchStart;

  /// The segment with the last snapshot record. It must be kept, because recovery starts there.
  private long snapshotSequence;

  /// The index of the last snapshot record. It must never decrease, or recovery rejects the WAL.
  private long snapshotIndex;

  private WriteAheadLog(Place place, List<SegmentName> segments, Disk.File tail, LogReader.End end)
      throws IOException {
    this.disk = place.disk;
    this.directory = place.directory;
    this.segmentBytes = place.segmentBytes;
    this.segments = new ArrayDeque<>(segments);
    this.output = new SegmentOutput(tail, end.offset(), end.crc());
    this.entryLocations = end.entryLocations();
    this.tail = tail;
    this.snapshotSequence = end.snapshotSequence();
    this.snapshotIndex = end.recovered().snapshot().index();
    this.identity = end.recovered().identity();
    this.hardState = end.recovered().hardState();
    this.lastIndex = end.recovered().lastIndex();
    this.batchStart = end.offset();
  }

  private record Place(Disk disk, String directory, long segmentBytes) {}

  /// An open WAL and its recovered contents.
  public record Opened(WriteAheadLog log, RecoveredLog recovered) {}

  /// Whether a log was ever created in `directory`.
  public static boolean exists(Disk disk, String directory) throws IOException {
    return disk.exists(directory);
  }

  /// Reads the member and cluster IDs from the header of the first segment.
  ///
  /// @throws StoreFault `LOG_DAMAGED` if the header does not contain them
  public static LogIdentity readIdentity(Disk disk, String directory) throws IOException {
    return LogIdentity.readFrom(
        disk, directory + "/" + SegmentName.listSegments(disk, directory).getFirst().fileName());
  }

  /// Creates a WAL atomically. The directory must not exist.
  public static WriteAheadLog create(Disk disk, String directory, LogIdentity identity)
      throws IOException {
    return create(disk, directory, identity, SEGMENT_BYTES);
  }

  static WriteAheadLog create(Disk disk, String directory, LogIdentity identity, long segmentBytes)
      throws IOException {
    String temporary = directory + TEMP_SUFFIX;
    disk.delete(temporary);
    disk.createDirectories(temporary);
    SegmentName name = new SegmentName(0, 0);
    try (Disk.File file = disk.create(temporary + "/" + name.fileName())) {
      SegmentOutput output = new SegmentOutput(file, 0, 0);
      output.writeCrcRecord();
      output.writeRecord(RecordType.METADATA, identity.encode());
      output.writeRecord(RecordType.SNAPSHOT, LogSnapshot.INITIAL.encode());
      output.sync();
    }
    disk.syncDirectory(temporary);
    disk.rename(temporary, directory);
    return open(disk, directory, segmentBytes).log();
  }

  /// Reads the WAL, truncates a torn last batch, fsyncs the recovered data and opens the WAL for
  /// appending.
  ///
  /// @throws StoreFault `LOG_DAMAGED` if it has damage that a crash cannot cause; no file is
  ///     changed
  public static Opened open(Disk disk, String directory) throws IOException {
    return reopen(disk, directory, 0);
  }

  /// Like [#open(Disk, String)], but also recovers entries that lagging followers may need.
  ///
  /// @param catchUpEntries the number of entries to recover before the last snapshot record, if
  ///     they are still on disk
  public static Opened reopen(Disk disk, String directory, long catchUpEntries) throws IOException {
    return open(disk, directory, SEGMENT_BYTES, catchUpEntries);
  }

  static Opened open(Disk disk, String directory, long segmentBytes) throws IOException {
    return open(disk, directory, segmentBytes, 0);
  }

  static Opened open(Disk disk, String directory, long segmentBytes, long catchUpEntries)
      throws IOException {
    List<SegmentName> segments = SegmentName.listSegments(disk, directory);
    LogReader.End end =
        LogDamage.retryOnCorruption(
            () -> new LogReader(disk, directory, segments, catchUpEntries).read());
    disk.delete(directory + "/" + NEXT_SEGMENT);
    Disk.File tail = disk.open(directory + "/" + segments.getLast().fileName());
    WriteAheadLog log =
        new WriteAheadLog(new Place(disk, directory, segmentBytes), segments, tail, end);
    log.runOrThrowWriteFault("Securing", () -> log.syncRecovered(end));
    return new Opened(log, end.recovered());
  }

  /// Makes the recovered data durable. The data may exist only in the page cache, if the previous
  /// process was killed before an fsync or exited after a failed one. A failed fsync marks the
  /// pages as clean, so another fsync would skip them. The last batch is therefore written again
  /// first.
  private void syncRecovered(LogReader.End end) throws IOException {
    SegmentOutput.rewrite(tail, end.lastBatch(), end.offset());
    if (end.recovered().tornTail().isPresent()) {
      SegmentOutput.writeZeros(tail, end.offset(), tail.size());
    }
    tail.sync();
    disk.syncDirectory(directory);
    // The parent directories may also be new, and losing one of them would lose the WAL.
    for (String below = directory; !below.isEmpty(); below = parent(below)) {
      disk.syncDirectory(parent(below));
    }
  }

  /// Adds entries to the batch. The first replaces all entries at or after its index.
  public void append(List<Entry> entries) {
    for (Entry entry : entries) {
      entryLocations.put(
          entry.index(),
          new EntryLocations.RecordLocation(
              segments.getLast().sequence(), output.offset(), output.crc()));
      runOrThrowWriteFault("Appending to", () -> output.writeEntry(entry));
      lastIndex = entry.index();
      unsynced = true;
    }
  }

  /// Sets the hard state that is written at the end of the batch.
  public void setHardState(HardState next) {
    unsynced |= !next.equals(hardState);
    hardState = next;
  }

  /// Appends a snapshot record, which states that the state store is durable up to `snapshot`. If
  /// the snapshot is past the last entry, or its term differs from that of the entry at its index,
  /// it replaces the whole log. A snapshot older than the last one is ignored, because a slow flush
  /// can finish after a leader's snapshot was installed.
  public void appendSnapshot(LogSnapshot snapshot) {
    if (snapshot.index() < snapshotIndex) {
      return;
    }
    runOrThrowWriteFault(
        "Appending to", () -> output.writeRecord(RecordType.SNAPSHOT, snapshot.encode()));
    lastIndex = Math.max(lastIndex, snapshot.index());
    snapshotSequence = segments.getLast().sequence();
    snapshotIndex = snapshot.index();
    unsynced = true;
  }

  /// Ends the batch with the hard state and fsyncs it. Does nothing if the batch is empty.
  ///
  /// @return the size of the batch in the WAL; 0 if it was empty
  public long sync() {
    if (!unsynced) {
      return 0;
    }
    runOrThrowWriteFault(
        "Syncing",
        () -> {
          if (!hardState.equals(HardState.INITIAL)) {
            output.writeHardState(hardState);
          }
          output.sync();
        });
    unsynced = false;
    long bytes = output.offset() - batchStart;
    if (output.offset() >= segmentBytes) {
      runOrThrowWriteFault("Starting a new segment of", this::cutSegment);
    }
    batchStart = output.offset();
    return bytes;
  }

  /// Deletes the segments that have no entry after `index`, oldest first. Each deletion is durable
  /// before the next starts. The caller must first fsync a [#appendSnapshot(LogSnapshot)] at or above
  /// `index`.
  public void release(long index) {
    entryLocations.dropThrough(index);
    runOrThrowWriteFault("Releasing segments of", () -> releaseThrough(index));
  }

  /// Returns the index up to which entries may be released, at most that of the last snapshot. For
  /// lagging followers it keeps up to `catchUpEntries` earlier entries, within the last
  /// [#CATCH_UP_SEGMENTS] segments.
  long releasableIndex(long catchUpEntries) {
    int excessSegments = Math.max(0, segments.size() - CATCH_UP_SEGMENTS);
    SegmentName oldestKept = segments.stream().skip(excessSegments).findFirst().orElseThrow();
    long released = Math.max(snapshotIndex - catchUpEntries, oldestKept.firstIndex() - 1);
    return Math.min(snapshotIndex, released);
  }

  /// Reads fsynced entries starting at `from`, up to `bytesMax` in total but at least one. Returns
  /// an empty list if the entry at `from` was released, or truncated after a conflict.
  ///
  /// @throws StoreFault `LOG_DAMAGED` if an entry is corrupt
  public List<Entry> read(long from, long bytesMax) {
    if (from <= entryLocations.baseIndex() || from > entryLocations.lastIndex()) {
      return List.of();
    }
    try {
      return LogDamage.retryOnCorruption(() -> {
        try (EntryReader reader = new EntryReader(disk, directory, segments)) {
          return reader.read(entryLocations, from, bytesMax);
        }
      });
    } catch (IOException failure) {
      throw LogDamage.fromIoError(directory, failure);
    }
  }

  /// Whether there are records or a hard state that have not been fsynced.
  public boolean hasUnsyncedWrites() {
    return unsynced;
  }

  int segmentCount() {
    return segments.size();
  }

  /// Length of the last segment with everything appended so far.
  public long lastSegmentBytes() {
    return output.offset();
  }

  /// Syncs what was appended and closes the file.
  @Override
  public void close() throws IOException {
    sync();
    tail.close();
  }

  private void cutSegment() throws IOException {
    SegmentName name = new SegmentName(segments.getLast().sequence() + 1, lastIndex + 1);
    String temporary = directory + "/" + NEXT_SEGMENT;
    disk.delete(temporary);
    Disk.File next = disk.create(temporary);
    output.switchTo(next);
    output.writeCrcRecord();
    output.writeRecord(RecordType.METADATA, identity.encode());
    output.writeHardState(hardState);
    output.sync();
    disk.rename(temporary, directory + "/" + name.fileName());
    disk.syncDirectory(directory);
    tail.close();
    tail = next;
    segments.add(name);
  }

  private void releaseThrough(long index) throws IOException {
    while (segments.getFirst().sequence() < snapshotSequence
        && secondSegment().firstIndex() <= index + 1) {
      disk.purge(directory, segments.getFirst().fileName());
      segments.removeFirst();
    }
  }

  private SegmentName secondSegment() {
    return segments.stream().skip(1).findFirst().orElseThrow();
  }

  private static String parent(String directory) {
    int slash = directory.lastIndexOf('/');
    return slash < 0 ? "" : directory.substring(0, slash);
  }

  private void runOrThrowWriteFault(String action, Step step) {
    try {
      step.run();
    } catch (IOException failure) {
      throw new StoreFault(
          FaultCode.LOG_WRITE_FAILED,
          "%s the WAL in %s failed".formatted(action, directory),
          "of an I/O error: " + failure.getMessage(),
          "The member stops because the contents of the WAL are uncertain. Free disk"
              + " space or repair the disk, then restart the member. It will recover from the"
              + " WAL.",
          failure);
    }
  }

  private interface Step {
    void run() throws IOException;
  }
}
