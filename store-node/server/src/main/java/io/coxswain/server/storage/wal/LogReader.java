package io.coxswain.server.storage.wal;

import io.coxswain.server.base.fault.StoreFault;
import io.coxswain.server.base.world.Disk;
import io.coxswain.server.storage.wal.RecoveredLog.TornTail;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/// Reads a WAL from its first segment to its last record, without modifying it.
///
/// Every segment except the last must have only complete records, because it was fsynced before the
/// next one was created. The last segment may end in a torn write batch, which [TornBatch]
/// verifies. Any other invalid data is corruption.
final class LogReader {
  private final Disk disk;
  private final String directory;
  private final List<SegmentName> segments;
  private final RollingCrc crc = new RollingCrc();
  private final LogContents contents;
  private boolean first = true;

  /// The end offsets of the segment's last two hard state records, in this field and the next. An
  /// offset is 0 if there is no such record.
  private long lastStateEnd;

  private long previousStateEnd;

  /// @param catchUpEntries see [WriteAheadLog#reopen]
  LogReader(Disk disk, String directory, List<SegmentName> segments, long catchUpEntries) {
    this.disk = disk;
    this.directory = directory;
    this.segments = segments;
    this.contents = new LogContents(catchUpEntries);
  }

  /// The contents of the WAL and the position of its end.
  ///
  /// @param lastBatch an offset in the last segment, at or before the start of the last batch
  /// @param offset the end of the last valid record in the last segment
  /// @param crc the rolling CRC at `offset`
  /// @param snapshotSequence the segment that holds the last snapshot record
  /// @param entryLocations the locations of the entries
  record End(
      RecoveredLog recovered,
      long lastBatch,
      long offset,
      int crc,
      long snapshotSequence,
      EntryLocations entryLocations) {}

  /// @throws StoreFault `LOG_DAMAGED`
  End read() throws IOException {
    long offset = 0;
    Optional<TornTail> tornTail = Optional.empty();
    for (SegmentName segment : segments) {
      String path = segment.pathIn(directory);
      try (Disk.File file = disk.open(path)) {
        SegmentInput input = new SegmentInput(file);
        contents.startSegment(segment);
        offset = readRecords(path, segment.sequence(), input);
        if (segment.equals(segments.getLast())) {
          tornTail = checkTail(path, input, offset);
        } else {
          requireEndOfSegment(path, input, offset);
        }
      }
    }
    try {
      return new End(
          contents.finish(tornTail),
          previousStateEnd,
          offset,
          crc.value(),
          contents.snapshotSequence(),
          contents.entryLocations());
    } catch (LogContents.Contradiction contradiction) {
      throw LogDamage.inDirectory(directory, contradiction);
    }
  }

  /// Replays a segment up to its first invalid record, and returns the end of the last valid one.
  private long readRecords(String path, long sequence, SegmentInput input) throws IOException {
    long offset = 0;
    previousStateEnd = 0;
    lastStateEnd = 0;
    while (input.readFrame(offset) instanceof FrameStep.Framed(LogRecord record)) {
      int before = crc.value();
      if (record.type() == RecordType.CRC) {
        if (!first && record.crc() != crc.value()) {
          throw LogDamage.atOffset(path, offset, "it does not continue the previous segment");
        }
        crc.continueFrom(record.crc());
      } else {
        crc.update(record.data().unwrap(), 0, record.data().size());
        if (crc.value() != record.crc()) {
          crc.continueFrom(before);
          return offset;
        }
      }
      first = false;
      try {
        contents.replay(record, new EntryLocations.RecordLocation(sequence, offset, before));
      } catch (LogContents.Contradiction contradiction) {
        throw LogDamage.atOffset(path, offset, contradiction.getMessage(), contradiction);
      }
      offset = record.end();
      if (record.type() == RecordType.STATE) {
        previousStateEnd = lastStateEnd;
        lastStateEnd = offset;
      }
    }
    return offset;
  }

  private void requireEndOfSegment(String path, SegmentInput input, long offset)
      throws IOException {
    switch (input.readFrame(offset)) {
      case FrameStep.Nothing _ -> {}
      case FrameStep.Broken(String reason) -> throw LogDamage.atOffset(path, offset, reason);
      case FrameStep.Framed _ ->
          throw LogDamage.atOffset(path, offset, "its checksum does not match");
    }
  }

  private Optional<TornTail> checkTail(String path, SegmentInput input, long offset)
      throws IOException {
    if (input.readFrame(offset) instanceof FrameStep.Nothing
        && input.firstNonZero(offset) == input.size()) {
      return Optional.empty();
    }
    if (!contents.isHeaderComplete()) {
      throw LogDamage.atOffset(
          path, offset, "the segment header, which is always fsynced, is incomplete");
    }
    String reason = new TornBatch(path, input, offset, crc.value()).requireTorn();
    return Optional.of(new TornTail(path, offset, reason));
  }
}
