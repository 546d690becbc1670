package io.coxswain.server.bbolt;

import com.google.protobuf.ByteString;
import java.nio.ByteBuffer;
import java.util.Optional;

/// Pages 0 and 1 of a file; the valid one with the later transaction counts. After the page header: magic u32, version u32, page size u32, flags u32, root u64,
/// sequence u64, freelist u64, pages u64, transaction u64, and FNV-1a over these 56 bytes (bbolt `internal/common/meta.go`).
///
/// @param root the page that lists the buckets
/// @param pages in the file, these two included
public record MetaPage(int pageBytes, long root, long pages, long transaction) {
  /// Of its page, so much is used.
  static final int USED_BYTES = 80;

  static final int COUNT = 2;
  private static final int MAGIC = 0xED0CDAED;
  private static final int VERSION = 2;
  private static final int CHECKSUM_AT = USED_BYTES - Long.BYTES;

  /// Free pages are found by walking the tree, as etcd has it on Linux.
  private static final long NO_FREELIST = -1;

  /// The length of the file that it describes.
  public long fileBytes() {
    return pages * pageBytes;
  }

  /// The first two pages of the file.
  public ByteString encode() {
    return encode(0).concat(encode(1));
  }

  private ByteString encode(int number) {
    ByteBuffer page = Page.buffer(pageBytes);
    page.putLong(number).putShort(Page.TYPE_META).position(Page.HEADER_BYTES);
    page.putInt(MAGIC).putInt(VERSION).putInt(pageBytes).putInt(0);
    page.putLong(root).putLong(0).putLong(NO_FREELIST).putLong(pages).putLong(transaction - number);
    return ByteString.copyFrom(page.putLong(checksum(page)).clear());
  }

  /// Empty: it is none, or damaged.
  static Optional<MetaPage> decode(ByteBuffer page) {
    return page.getInt(16) == MAGIC
            && page.getInt(20) == VERSION
            && page.getLong(CHECKSUM_AT) == checksum(page)
        ? Optional.of(
            new MetaPage(page.getInt(24), page.getLong(32), page.getLong(56), page.getLong(64)))
        : Optional.empty();
  }

  private static long checksum(ByteBuffer page) {
    long hash = 0xcbf29ce484222325L;
    for (int i = Page.HEADER_BYTES; i < CHECKSUM_AT; i++) {
      hash = (hash ^ Byte.toUnsignedInt(page.get(i))) * 0x100000001b3L;
    }
    return hash;
  }
}
