package io.coxswain.server.storage.wal;

import io.coxswain.raft.Entry;
import io.coxswain.server.base.world.Disk;
import java.io.IOException;
import java.util.List;

/// Reads a WAL of Coxswain or etcd without changing its files.
public final class ReadOnlyLog {
  private final Disk disk;
  private final String directory;
  private final List<SegmentName> segments;
  private final LogReader.End end;

  /// Reads all segments once.
  ///
  /// @throws io.coxswain.server.base.fault.StoreFault `LOG_DAMAGED`
  public ReadOnlyLog(Disk disk, String directory) throws IOException {
    this.disk = disk;
    this.directory = directory;
    this.segments = SegmentName.listSegments(disk, directory);
    this.end = new LogReader(disk, directory, segments, 0).read();
  }

  /// The names of the segment files in a directory, oldest first.
  public static List<String> segmentsIn(Disk disk, String directory) throws IOException {
    return disk.list(directory).stream()
        .filter(name -> SegmentName.parse(name).isPresent())
        .toList();
  }

  public RecoveredLog recoveredLog() {
    return end.recovered();
  }

  /// Reads as many entries as fit into `bytesMax`, but at least one.
  ///
  /// @param from an index after the last snapshot record
  public List<Entry> read(long from, long bytesMax) throws IOException {
    try (EntryReader reader = new EntryReader(disk, directory, segments)) {
      return reader.read(end.entryLocations(), from, bytesMax);
    }
  }
}
