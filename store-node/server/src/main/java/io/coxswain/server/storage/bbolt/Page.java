package io.coxswain.server.storage.bbolt;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;

/// A node of a bucket's B+ tree, as it is written. Numbers are little-endian (bbolt `internal/common/page.go`).
///
/// | part | layout |
/// |---|---|
/// | header | number u64, type u16, elements u16, overflow u32 (further pages that belong to it) |
/// | branch element | position u32, key length u32, child u64 |
/// | leaf element | flags u32, position u32, key length u32, value length u32 |
///
/// Keys and values follow the elements; a position is an offset from the start of its element.
///
/// @param entries for a branch, the first key of each child with the child's page number as value
/// @param pages the number of pages that the node occupies, including overflow pages
public record Page(long number, Kind kind, List<BucketEntry> entries, int pages) {
  /// The page size of written files. The reader also accepts other sizes.
  static final int BYTES = 4096;

  static final int HEADER_BYTES = 16;
  static final int ELEMENT_BYTES = 16;
  static final short TYPE_BRANCH = 1;
  static final short TYPE_LEAF = 2;
  static final short TYPE_META = 4;

  /// The flag of a leaf element whose value is a bucket: root page u64 (0: a leaf follows inline), sequence u64.
  static final int FLAG_BUCKET = 1;

  static final int BUCKET_BYTES = 16;

  /// Values of at least this size are shared with the encoded page instead of copied.
  private static final int SHARED_BYTES_MIN = 2048;

  /// Which elements a page holds.
  public enum Kind {
    BRANCH,
    LEAF,
    /// A leaf whose values are buckets.
    BUCKETS;

    int bytesOf(BucketEntry entry) {
      return ELEMENT_BYTES + entry.key().size() + (this == BRANCH ? 0 : entry.value().size());
    }
  }

  static ByteBuffer allocateBuffer(int bytes) {
    return ByteBuffer.allocate(bytes).order(ByteOrder.LITTLE_ENDIAN);
  }

  /// Returns the page's bytes as they appear in the file.
  public ByteString encode() {
    int shared =
        entries.stream()
            .mapToInt(entry -> entry.value().size())
            .filter(bytes -> bytes >= SHARED_BYTES_MIN)
            .sum();
    ByteBuffer page = allocateBuffer(pages * BYTES - shared);
    List<ByteString> chunks = new ArrayList<>();
    int cut = 0;
    int skipped = 0;
    page.putLong(number).putShort(kind == Kind.BRANCH ? TYPE_BRANCH : TYPE_LEAF);
    page.putShort((short) entries.size()).putInt(pages - 1);
    ByteBuffer data = page.duplicate().position(HEADER_BYTES + entries.size() * ELEMENT_BYTES);
    for (BucketEntry entry : entries) {
      int position = data.position() + skipped - page.position();
      entry.key().copyTo(data);
      if (kind == Kind.BRANCH) {
        page.putInt(position).putInt(entry.key().size());
        entry.value().copyTo(page);
      } else {
        page.putInt(kind == Kind.BUCKETS ? FLAG_BUCKET : 0).putInt(position);
        page.putInt(entry.key().size()).putInt(entry.value().size());
        if (entry.value().size() < SHARED_BYTES_MIN) {
          entry.value().copyTo(data);
        } else {
          chunks.add(UnsafeByteOperations.unsafeWrap(page.slice(cut, data.position() - cut)));
          chunks.add(entry.value());
          cut = data.position();
          skipped += entry.value().size();
        }
      }
    }
    chunks.add(UnsafeByteOperations.unsafeWrap(page.position(cut)));
    return ByteString.copyFrom(chunks);
  }
}
