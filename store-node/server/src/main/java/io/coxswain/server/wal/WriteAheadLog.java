package io.coxswain.server.wal;

import io.coxswain.raft.Entry;
import io.coxswain.raft.HardState;
import io.coxswain.server.fault.FaultCode;
import io.coxswain.server.fault.StoreFault;
import io.coxswain.server.world.Disk;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.List;

/// The log of one member, open for appending. Not thread safe: the log writer is its only user.
///
/// A batch is everything appended between two syncs. Nothing of it is promised before [#sync()] returns;
/// after a crash any part of it may be there.
///
/// Any failure to write or sync is a `LOG_WRITE_FAILED` fault: what is on disk is unknown from there on
/// (the kernel may have dropped the dirty pages and report success the next time), so the process must end
/// and recover by reading.
public final class WriteAheadLog implements Closeable {
  /// Length at which a segment is closed; a batch may reach beyond it.
  public static final long SEGMENT_BYTES = 64L << 20;

  /// Segments that may stay for followers to catch up from, the one at hand among them.
  private static final int CATCH_UP_SEGMENTS = 3;

  private static final String UNFINISHED = ".tmp";
  private static final String NEXT_SEGMENT = "next" + UNFINISHED;

  private final Disk disk;
  private final String directory;
  private final long segmentBytes;
  private final LogIdentity identity;
  private final ArrayDeque<SegmentName> segments;
  private final SegmentOutput output;
  private final EntryPlaces places;
  private Disk.File tail;
  private HardState hardState;

  /// Index of the last entry appended, or of a snapshot beyond it.
  private long lastIndex;

  private boolean unsynced;

  /// Length of the segment when the batch was begun.
  private long batchStart;

  /// Segment that holds the last snapshot record: without it the log has no beginning.
  private long snapshotSequence;

  /// Index of that record. Invariant: it never falls, or the log would refuse to be opened.
  private long snapshotIndex;

  private WriteAheadLog(Place place, List<SegmentName> segments, Disk.File tail, LogReader.End end)
      throws IOException {
    this.disk = place.disk;
    this.directory = place.directory;
    this.segmentBytes = place.segmentBytes;
    this.segments = new ArrayDeque<>(segments);
    this.output = new SegmentOutput(tail, end.offset(), end.crc());
    this.places = end.places();
    this.tail = tail;
    this.snapshotSequence = end.snapshotSequence();
    this.snapshotIndex = end.recovered().snapshot().index();
    this.identity = end.recovered().identity();
    this.hardState = end.recovered().hardState();
    this.lastIndex = end.recovered().lastIndex();
    this.batchStart = end.offset();
  }

  private record Place(Disk disk, String directory, long segmentBytes) {}

  /// A log and what it held when it was opened.
  public record Opened(WriteAheadLog log, RecoveredLog recovered) {}

  /// Whether a log was ever created in `directory`.
  public static boolean exists(Disk disk, String directory) throws IOException {
    return disk.exists(directory);
  }

  /// Whose log it is. Reads the head of its first segment alone.
  ///
  /// @throws StoreFault `LOG_DAMAGED` if that is not to be found there
  public static LogIdentity identity(Disk disk, String directory) throws IOException {
    return LogIdentity.found(
        disk, directory + "/" + SegmentName.allIn(disk, directory).getFirst().fileName());
  }

  /// Creates a log whose directory must not exist; it appears as a whole or not at all.
  public static WriteAheadLog create(Disk disk, String directory, LogIdentity identity)
      throws IOException {
    return create(disk, directory, identity, SEGMENT_BYTES);
  }

  static WriteAheadLog create(Disk disk, String directory, LogIdentity identity, long segmentBytes)
      throws IOException {
    String unfinished = directory + UNFINISHED;
    disk.delete(unfinished);
    disk.createDirectories(unfinished);
    SegmentName name = new SegmentName(0, 0);
    try (Disk.File file = disk.create(unfinished + "/" + name.fileName())) {
      SegmentOutput output = new SegmentOutput(file, 0, 0);
      output.crcRecord();
      output.bytesRecord(RecordType.METADATA, identity.encode());
      output.bytesRecord(RecordType.SNAPSHOT, LogSnapshot.BIRTH.encode());
      output.sync();
    }
    disk.syncDirectory(unfinished);
    disk.rename(unfinished, directory);
    return open(disk, directory, segmentBytes).log();
  }

  /// Reads the log, cuts off a write batch that a crash left unfinished, makes all that was read durable, and
  /// opens the log for appending.
  ///
  /// @throws StoreFault `LOG_DAMAGED` if it holds what no crash can have left behind; nothing is changed
  public static Opened open(Disk disk, String directory) throws IOException {
    return reopen(disk, directory, 0);
  }

  /// Like [#open(Disk, String)] for a member that will serve others.
  ///
  /// @param catchUpEntries so many entries before the last snapshot record are found as well, as far as they are
  ///     still on disk: followers that are behind catch up from them
  public static Opened reopen(Disk disk, String directory, long catchUpEntries) throws IOException {
    return open(disk, directory, SEGMENT_BYTES, catchUpEntries);
  }

  static Opened open(Disk disk, String directory, long segmentBytes) throws IOException {
    return open(disk, directory, segmentBytes, 0);
  }

  static Opened open(Disk disk, String directory, long segmentBytes, long catchUpEntries)
      throws IOException {
    List<SegmentName> segments = SegmentName.allIn(disk, directory);
    LogReader.End end =
        LogDamage.confirming(() -> new LogReader(disk, directory, segments, catchUpEntries).read());
    disk.delete(directory + "/" + NEXT_SEGMENT);
    Disk.File tail = disk.open(directory + "/" + segments.getLast().fileName());
    WriteAheadLog log =
        new WriteAheadLog(new Place(disk, directory, segmentBytes), segments, tail, end);
    log.guarded("Securing", () -> log.secure(end));
    return new Opened(log, end.recovered());
  }

  /// Makes durable what was read: it may stand in the cache only, if the process before this one was killed
  /// before a sync, or stopped because one failed. After a failed sync the kernel takes the bytes for
  /// written, so they are written once more.
  private void secure(LogReader.End end) throws IOException {
    SegmentOutput.writeAgain(tail, end.lastBatch(), end.offset());
    if (end.recovered().tornTail().isPresent()) {
      SegmentOutput.writeZeros(tail, end.offset(), tail.size());
    }
    tail.sync();
    disk.syncDirectory(directory);
    // The directories above may be as new as the log: a name that isn't durable takes along all
    // below it.
    for (String below = directory; !below.isEmpty(); below = parent(below)) {
      disk.syncDirectory(parent(below));
    }
  }

  /// Adds entries to the batch. The first replaces everything that stands at or after its index.
  public void append(List<Entry> entries) {
    for (Entry entry : entries) {
      places.put(
          entry.index(),
          new EntryPlaces.Place(segments.getLast().sequence(), output.offset(), output.crc()));
      guarded("Appending to", () -> output.entry(entry));
      lastIndex = entry.index();
      unsynced = true;
    }
  }

  /// The hard state that the batch ends with; a later one replaces it.
  public void hardState(HardState next) {
    unsynced |= !next.equals(hardState);
    hardState = next;
  }

  /// Says that the state machine is on disk up to `snapshot` by itself. One beyond the last entry, or of
  /// another term than the entry there, replaces the whole log. One older than the newest says nothing new
  /// and is left out: a slow flush may end after a snapshot was installed.
  public void snapshot(LogSnapshot snapshot) {
    if (snapshot.index() < snapshotIndex) {
      return;
    }
    guarded("Appending to", () -> output.bytesRecord(RecordType.SNAPSHOT, snapshot.encode()));
    lastIndex = Math.max(lastIndex, snapshot.index());
    snapshotSequence = segments.getLast().sequence();
    snapshotIndex = snapshot.index();
    unsynced = true;
  }

  /// Ends the batch with the hard state and makes it durable. Does nothing if there is none.
  ///
  /// @return length of the batch in the log, 0 if there was none
  public long sync() {
    if (!unsynced) {
      return 0;
    }
    guarded(
        "Syncing",
        () -> {
          if (!hardState.equals(HardState.INITIAL)) {
            output.state(hardState);
          }
          output.sync();
        });
    unsynced = false;
    long bytes = output.offset() - batchStart;
    if (output.offset() >= segmentBytes) {
      guarded("Starting a new segment of", this::cut);
    }
    batchStart = output.offset();
    return bytes;
  }

  /// Deletes segments that hold nothing after `index`, oldest first, each for good before the next. Only
  /// after [#snapshot(LogSnapshot)] with an index at least as high, and a sync.
  public void release(long index) {
    places.dropThrough(index);
    guarded("Releasing segments of", () -> releaseThrough(index));
  }

  /// How far the log may be released now that it was noted that the state is on disk up to `snapshotIndex`: followers
  /// that are behind can catch up from what stays, `catchUpEntries` and [#CATCH_UP_SEGMENTS] at most.
  long releasable(long catchUpEntries) {
    int dispensable = Math.max(0, segments.size() - CATCH_UP_SEGMENTS);
    SegmentName oldestKept = segments.stream().skip(dispensable).findFirst().orElseThrow();
    long released = Math.max(snapshotIndex - catchUpEntries, oldestKept.firstIndex() - 1);
    return Math.min(snapshotIndex, released);
  }

  /// Reads synced entries from `from` on, as many as fit into `bytesMax`, but always the first. None if that one was
  /// released, or cut off by a conflict.
  ///
  /// @throws StoreFault `LOG_DAMAGED` if they are not what was written
  public List<Entry> read(long from, long bytesMax) {
    if (from <= places.baseIndex() || from > places.lastIndex()) {
      return List.of();
    }
    try {
      return LogDamage.confirming(() -> {
        try (EntryReader reader = new EntryReader(disk, directory, segments)) {
          return reader.read(places, from, bytesMax);
        }
      });
    } catch (IOException failure) {
      throw LogDamage.unreadable(directory, failure);
    }
  }

  /// Whether something was appended that isn't synced.
  public boolean hasUnsynced() {
    return unsynced;
  }

  /// Segments on disk.
  int segmentCount() {
    return segments.size();
  }

  /// Length of the last segment with everything appended so far.
  public long tailBytes() {
    return output.offset();
  }

  /// Syncs what was appended and closes the file.
  @Override
  public void close() throws IOException {
    sync();
    tail.close();
  }

  private void cut() throws IOException {
    SegmentName name = new SegmentName(segments.getLast().sequence() + 1, lastIndex + 1);
    String unfinished = directory + "/" + NEXT_SEGMENT;
    disk.delete(unfinished);
    Disk.File next = disk.create(unfinished);
    output.switchTo(next);
    output.crcRecord();
    output.bytesRecord(RecordType.METADATA, identity.encode());
    output.state(hardState);
    output.sync();
    disk.rename(unfinished, directory + "/" + name.fileName());
    disk.syncDirectory(directory);
    tail.close();
    tail = next;
    segments.add(name);
  }

  private void releaseThrough(long index) throws IOException {
    while (segments.getFirst().sequence() < snapshotSequence
        && second().firstIndex() <= index + 1) {
      disk.purge(directory, segments.getFirst().fileName());
      segments.removeFirst();
    }
  }

  private SegmentName second() {
    return segments.stream().skip(1).findFirst().orElseThrow();
  }

  private static String parent(String directory) {
    int slash = directory.lastIndexOf('/');
    return slash < 0 ? "" : directory.substring(0, slash);
  }

  private void guarded(String doing, Step step) {
    try {
      step.run();
    } catch (IOException failure) {
      throw new StoreFault(
          FaultCode.LOG_WRITE_FAILED,
          "%s the WAL in %s failed".formatted(doing, directory),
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
