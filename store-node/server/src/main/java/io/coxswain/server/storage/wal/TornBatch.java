package io.coxswain.server.storage.wal;

import io.coxswain.server.base.fault.StoreFault;
import java.io.IOException;
import java.util.Optional;

/// Decides whether invalid data at the end of the last segment is a write torn by a crash, or
/// corruption of fsynced data.
///
/// Only one batch is in flight at a time. It is written to sectors that were zero or past the end
/// of the file, and sector writes are atomic. So a torn batch meets two conditions:
///
/// - It has a zero length field or a sector of zeros, or it is cut off by the end of the file.
/// - No later batch follows it.
///
/// etcd checks only the first condition (server/storage/wal/decoder.go, isTornEntry). This class
/// checks both, and also detects a corrupt length field. Otherwise, one lost sector in the middle
/// of the segment would silently drop acknowledged entries.
final class TornBatch {
  private final String path;
  private final SegmentInput input;
  private final long offset;
  private final int crcBefore;

  /// @param offset where the first unusable record begins
  /// @param crcBefore checksum of everything before it
  TornBatch(String path, SegmentInput input, long offset, int crcBefore) {
    this.path = path;
    this.input = input;
    this.offset = offset;
    this.crcBefore = crcBefore;
  }

  /// Checks that the batch is torn, and returns a description of its defect.
  ///
  /// @throws StoreFault if the data is corrupt rather than torn
  String requireTorn() throws IOException {
    if (isOnlyFramingCorrupt()) {
      throw LogDamage.atOffset(
          path, offset, "the record is complete, but its length or padding was changed");
    }
    String reason =
        switch (input.readFrame(offset)) {
          case FrameStep.Nothing _ -> "the record was never written, but later records were";
          case FrameStep.Broken(String broken) when isPartlyWritten() -> broken;
          case FrameStep.Framed _ when isPartlyWritten() ->
              "a part of the record was never written";
          case FrameStep.Broken(String broken) -> throw LogDamage.atOffset(path, offset, broken);
          case FrameStep.Framed _ ->
              throw LogDamage.atOffset(path, offset, "its checksum does not match");
        };
    long later = findLaterBatch();
    if (later >= 0) {
      throw LogDamage.atOffset(
          path, offset, reason + ", but a later batch exists at offset %d".formatted(later));
    }
    return reason;
  }

  /// Whether the record is intact but its length field or padding is corrupt. Two such cases count
  /// as torn writes and return false: the length field ends a sector that was never written, or the
  /// file ends inside the padding.
  private boolean isOnlyFramingCorrupt() throws IOException {
    Optional<LogRecord> record = input.readIgnoringLengthField(offset);
    if (record.isEmpty() || !continuesCrc(crcBefore, record.get())) {
      return false;
    }
    if (input.readFrame(offset) instanceof FrameStep.Nothing) {
      return (offset + Long.BYTES) % SegmentInput.SECTOR_BYTES != 0;
    }
    boolean rightLength = input.recordBytes(offset) == record.get().end() - offset - Long.BYTES;
    return !rightLength || !input.isTruncated(offset);
  }

  private boolean isPartlyWritten() throws IOException {
    return input.isTruncated(offset) || input.hasZeroSector(offset);
  }

  /// Returns the offset of a batch after the invalid record, or -1 if there is none. Every batch
  /// ends with a hard state record. So a record whose CRC continues from a hard state record starts
  /// a new batch.
  private long findLaterBatch() throws IOException {
    long at = offset + Long.BYTES;
    while (at < input.size()) {
      long next = input.firstNonZero(at);
      at = next - next % Long.BYTES;
      if (at >= input.size()) {
        break;
      }
      if (input.readFrame(at) instanceof FrameStep.Framed(LogRecord record)) {
        long later = findBatchEndByCrcChain(record);
        if (later >= 0) {
          return later;
        }
      }
      at += Long.BYTES;
    }
    return -1;
  }

  private long findBatchEndByCrcChain(LogRecord start) throws IOException {
    LogRecord last = start;
    while (input.readFrame(last.end()) instanceof FrameStep.Framed(LogRecord next)
        && continuesCrc(last.crc(), next)) {
      if (last.type() == RecordType.STATE) {
        return last.end();
      }
      last = next;
    }
    return -1;
  }

  private static boolean continuesCrc(int crcBefore, LogRecord record) {
    if (record.type() == RecordType.CRC) {
      return record.crc() == crcBefore;
    }
    RollingCrc crc = new RollingCrc();
    crc.continueFrom(crcBefore);
    crc.update(record.data().unwrap(), 0, record.data().size());
    return crc.value() == record.crc();
  }
}
