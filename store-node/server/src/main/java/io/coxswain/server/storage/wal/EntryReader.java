package io.coxswain.server.storage.wal;

import com.google.protobuf.InvalidProtocolBufferException;
import io.coxswain.raft.Entry;
import io.coxswain.server.base.world.Disk;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Reads single entries back from the segments, each verified by its checksum.
final class EntryReader implements Closeable {
  private final Disk disk;
  private final String directory;
  private final Collection<SegmentName> segments;
  private @Nullable Segment open;

  private record Segment(SegmentName name, Disk.File file, SegmentInput input) {}

  EntryReader(Disk disk, String directory, Collection<SegmentName> segments) {
    this.disk = disk;
    this.directory = directory;
    this.segments = segments;
  }

  /// Reads entries starting at index `from`, up to `bytesMax` in total but at least one.
  List<Entry> read(EntryLocations locations, long from, long bytesMax) throws IOException {
    List<Entry> entries = new ArrayList<>();
    long bytes = 0;
    for (long index = from; index <= locations.lastIndex(); index++) {
      Entry entry = read(locations.get(index), index);
      bytes += entry.sizeBytes();
      if (!entries.isEmpty() && bytes > bytesMax) {
        break;
      }
      entries.add(entry);
    }
    return entries;
  }

  private Entry read(EntryLocations.RecordLocation location, long index) throws IOException {
    Segment segment = openSegment(location.sequence());
    String path = segment.name().pathIn(directory);
    if (!(segment.input().readFrame(location.offset())
        instanceof FrameStep.Framed(LogRecord record))) {
      throw LogDamage.atOffset(path, location.offset(), "entry %d is missing".formatted(index));
    }
    byte[] data = record.data().unwrap();
    RollingCrc crc = new RollingCrc();
    crc.continueFrom(location.crcBefore());
    crc.update(data, 0, data.length);
    if (crc.value() != record.crc()) {
      throw LogDamage.atOffset(path, location.offset(), "its checksum does not match");
    }
    try {
      return LogContents.decodeEntry(data);
    } catch (InvalidProtocolBufferException | LogContents.Contradiction unreadable) {
      throw LogDamage.atOffset(path, location.offset(), "it does not contain an entry", unreadable);
    }
  }

  private Segment openSegment(long sequence) throws IOException {
    Segment current = open;
    if (current != null && current.name().sequence() == sequence) {
      return current;
    }
    close();
    SegmentName name =
        segments.stream().filter(one -> one.sequence() == sequence).findFirst().orElseThrow();
    Disk.File file = disk.open(name.pathIn(directory));
    Segment next = new Segment(name, file, new SegmentInput(file));
    open = next;
    return next;
  }

  @Override
  public void close() throws IOException {
    if (open != null) {
      open.file().close();
      open = null;
    }
  }
}
