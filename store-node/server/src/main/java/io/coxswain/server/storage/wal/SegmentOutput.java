package io.coxswain.server.storage.wal;

import com.google.protobuf.CodedOutputStream;
import io.coxswain.raft.Entry;
import io.coxswain.raft.HardState;
import io.coxswain.server.base.wire.PayloadCodec;
import io.coxswain.server.base.world.Disk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/// Encodes records into the current segment. All records share one direct buffer and one scratch
/// array, and an entry's payload is copied straight into that buffer.
///
/// The file is preallocated by writing zeros past the last record. Most fsyncs then leave the file
/// size unchanged and need no file system journal commit. `fallocate` would not help, because the
/// first write to a reserved block also needs a journal commit.
final class SegmentOutput {
  /// Larger batches are written in chunks of this size.
  static final int BUFFER_BYTES = 1 << 20;

  /// The size of one preallocation. Only one fsync in hundreds includes a preallocation, which adds
  /// 5 ms to it on a slow disk (50 MB/s).
  static final int PREALLOCATE_BYTES = 256 << 10;

  /// An upper bound on the bytes before an entry's payload: 8 for the frame length, 19 for the
  /// record's fields and 38 for the entry's fields.
  private static final int HEADER_BYTES_MAX = 80;

  private static final int FRAME_BYTES = Long.BYTES;
  private static final ByteBuffer ZEROS =
      ByteBuffer.allocateDirect(PREALLOCATE_BYTES).asReadOnlyBuffer();

  private final ByteBuffer buffer =
      ByteBuffer.allocateDirect(BUFFER_BYTES).order(ByteOrder.LITTLE_ENDIAN);
  private final byte[] scratch = new byte[HEADER_BYTES_MAX];
  private final RollingCrc crc = new RollingCrc();
  private Disk.File file;

  /// The file offset at which the buffer will be written.
  private long position;

  /// The end of the preallocated zeros.
  private long filledTo;

  /// Appends to `file` at `position`. Any bytes after that position must be zeros.
  SegmentOutput(Disk.File file, long position, int crcSoFar) throws IOException {
    this.file = file;
    this.position = position;
    this.filledTo = file.size();
    crc.continueFrom(crcSoFar);
  }

  /// Continues in a new, empty file. All earlier records must have been fsynced.
  void switchTo(Disk.File next) {
    file = next;
    position = 0;
    filledTo = 0;
  }

  /// Returns the length of the segment, including buffered records.
  long offset() {
    return position + buffer.position();
  }

  /// Returns the rolling CRC, including buffered records.
  int crc() {
    return crc.value();
  }

  /// Writes the first record of a segment, which holds the rolling CRC of the earlier segments.
  void writeCrcRecord() throws IOException {
    writeFrame(RecordType.CRC, 0, new byte[0]);
  }

  void writeRecord(RecordType type, byte[] data) throws IOException {
    crc.update(data, 0, data.length);
    writeFrame(type, 0, data);
  }

  void writeHardState(HardState state) throws IOException {
    int length = 0;
    length = encodeVarintField(length, 1, state.term());
    length = encodeVarintField(length, 2, state.vote());
    length = encodeVarintField(length, 3, state.commit());
    crc.update(scratch, 0, length);
    writeFrame(RecordType.STATE, length, new byte[0]);
  }

  void writeEntry(Entry entry) throws IOException {
    byte[] payload = PayloadCodec.encodeData(entry.payload());
    int type = PayloadCodec.entryType(entry.payload()).getNumber();
    int length =
        type == 0 ? 0 : encodeVarintField(0, 1, type); // like etcd 3.7, omit type EntryNormal
    length = encodeVarintField(length, 2, entry.term());
    length = encodeVarintField(length, 3, entry.index());
    if (payload.length > 0) {
      scratch[length++] = lengthTag(4);
      length = encodeVarint(length, payload.length);
    }
    crc.update(scratch, 0, length);
    crc.update(payload, 0, payload.length);
    writeFrame(RecordType.ENTRY, length, payload);
  }

  /// Writes what is buffered and makes the segment durable.
  void sync() throws IOException {
    flush();
    if (position >= filledTo) {
      preallocate();
    }
    file.sync();
  }

  /// Preallocates space by writing zeros. A full disk is not an error here, even if the disk's
  /// reserve is used up too, because preallocation is only an optimization for later fsyncs.
  private void preallocate() throws IOException {
    filledTo = position + PREALLOCATE_BYTES;
    try {
      writeZeros(file, position, filledTo);
    } catch (Disk.NoSpace _) {
      filledTo = position;
    }
  }

  /// Writes zeros over the bytes from `from` up to but not including `to`.
  static void writeZeros(Disk.File file, long from, long to) throws IOException {
    long at = from;
    while (at < to) {
      ByteBuffer chunk = ZEROS.duplicate();
      chunk.limit((int) Math.min(chunk.capacity(), to - at));
      int length = chunk.limit();
      file.write(at, chunk);
      at += length;
    }
  }

  /// Reads the bytes from `from` to `to` (exclusive) and writes them back unchanged.
  static void rewrite(Disk.File file, long from, long to) throws IOException {
    ByteBuffer chunk = ByteBuffer.allocate((int) Math.min(BUFFER_BYTES, to - from));
    long at = from;
    while (at < to) {
      chunk.clear().limit((int) Math.min(chunk.capacity(), to - at));
      int length = file.read(at, chunk);
      file.write(at, chunk.flip());
      at += length;
    }
  }

  /// Writes a record whose data is the first `headBytes` of the scratch array followed by `tail`.
  private void writeFrame(RecordType type, int headBytes, byte[] tail) throws IOException {
    int dataBytes = headBytes + tail.length;
    int checksum = crc.value();
    boolean hasData = type != RecordType.CRC;
    int recordBytes =
        2
            + 1
            + CodedOutputStream.computeUInt32SizeNoTag(checksum)
            + (hasData ? 1 + CodedOutputStream.computeUInt32SizeNoTag(dataBytes) + dataBytes : 0);
    int padding = -recordBytes & 7;
    ensureBufferSpace(HEADER_BYTES_MAX);
    buffer.putLong(padding == 0 ? recordBytes : recordBytes | (long) (0x80 | padding) << 56);
    buffer.put(varintTag(1)).put((byte) type.number());
    buffer.put(varintTag(2));
    putVarint(checksum & 0xffffffffL);
    if (hasData) {
      buffer.put(lengthTag(3));
      putVarint(dataBytes);
      buffer.put(scratch, 0, headBytes);
      putAll(tail);
    }
    ensureBufferSpace(FRAME_BYTES);
    for (int i = 0; i < padding; i++) {
      buffer.put((byte) 0);
    }
  }

  private void putAll(byte[] bytes) throws IOException {
    int from = 0;
    while (from < bytes.length) {
      ensureBufferSpace(1);
      int chunk = Math.min(buffer.remaining(), bytes.length - from);
      buffer.put(bytes, from, chunk);
      from += chunk;
    }
  }

  private void ensureBufferSpace(int bytes) throws IOException {
    if (buffer.remaining() < bytes) {
      flush();
    }
  }

  private void flush() throws IOException {
    buffer.flip();
    int length = buffer.limit();
    file.write(position, buffer);
    position += length;
    buffer.clear();
  }

  private int encodeVarintField(int at, int field, long value) {
    scratch[at] = varintTag(field);
    return encodeVarint(at + 1, value);
  }

  private int encodeVarint(int at, long value) {
    int next = at;
    long rest = value;
    while ((rest & ~0x7fL) != 0) {
      scratch[next++] = (byte) (rest | 0x80);
      rest >>>= 7;
    }
    scratch[next++] = (byte) rest;
    return next;
  }

  private void putVarint(long value) {
    long rest = value;
    while ((rest & ~0x7fL) != 0) {
      buffer.put((byte) (rest | 0x80));
      rest >>>= 7;
    }
    buffer.put((byte) rest);
  }

  private static byte varintTag(int field) {
    return (byte) (field << 3);
  }

  private static byte lengthTag(int field) {
    return (byte) (field << 3 | 2);
  }
}
