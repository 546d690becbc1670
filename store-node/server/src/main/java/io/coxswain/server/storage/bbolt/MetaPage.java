package io.coxswain.server.storage.bbolt;

import com.google.protobuf.ByteString;
import java.nio.ByteBuffer;
import java.util.Optional;

/// A bbolt meta page. Pages 0 and 1 are meta pages, and the valid one with the higher transaction
/// ID is used.
///
/// The page header is followed by magic u32, version u32, page size u32, flags u32, root u64,
/// sequence u64, freelist u64, pages u64, transaction u64, and the FNV-1a hash of these 56 bytes
/// (bbolt `internal/common/meta.go`).
///
/// @param root the page that lists the buckets
/// @param pages the number of pages in the file, including the meta pages
public record MetaPage(int pageBytes, long root, long pages, long transaction) {
  /// The number of bytes in use at the start of a meta page.
  static final int USED_BYTES = 80;

  static final int COUNT = 2;
  private static final int MAGIC = 0xED0CDAED;
  private static final int VERSION = 2;
  private static final int CHECKSUM_AT = USED_BYTES - Long.BYTES;

  /// Means that no freelist is stored, as with etcd on Linux. bbolt rebuilds it from the tree.
  private static final long NO_FREELIST = -1;

  /// Returns the file size that this meta page declares.
  public long fileBytes() {
    return pages * pageBytes;
  }

  /// Encodes both meta pages, which are the first two pages of the file.
  public ByteString encode() {
    return encode(0).concat(encode(1));
  }

  private ByteString encode(int number) {
    ByteBuffer page = Page.allocateBuffer(pageBytes);
    page.putLong(number).putShort(Page.TYPE_META).position(Page.HEADER_BYTES);
    page.putInt(MAGIC).putInt(VERSION).putInt(pageBytes).putInt(0);
    page.putLong(root).putLong(0).putLong(NO_FREELIST).putLong(pages).putLong(transaction - number);
    return ByteString.copyFrom(page.putLong(checksum(page)).clear());
  }

  /// Returns empty if the bytes are not a valid meta page.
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
