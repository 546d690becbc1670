package io.coxswain.server.storage.bbolt;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.coxswain.server.base.world.Disk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Reads the top-level buckets of a bbolt file, each at most once. It keeps one page per tree level
/// in memory.
///
/// If the file [has another writer][Disk.File#hasOtherWriter], that writer's commit may reuse the
/// pages that are being read. The reader then switches to the new tree, and continues after the
/// last key that it has read. Each entry is intact, but the entries can come from different
/// transactions.
public final class BoltReader {
  private static final int PAGE_BYTES_MIN = 1 << 10;
  private static final int PAGE_BYTES_MAX = 1 << 20;

  /// The size limit of a leaf page. A leaf can hold four values of any size, and etcd recommends at
  /// most 10 MiB per value.
  private static final int LEAF_BYTES_MAX = 64 << 20;

  private static final int DEPTH_MAX = 32;

  private final Disk.File file;
  private final Set<String> wanted;
  private MetaPage meta;
  private final BitSet seen = new BitSet();
  private final Map<String, Node> buckets = new HashMap<>();

  /// Receives the entries of a bucket. Values alias their page, so copy any that are retained.
  public interface Visitor {
    /// @param offset of the entry's key in the file
    void visit(BucketEntry entry, long offset) throws IOException;
  }

  /// A part of the file, with its offset.
  private record Node(ByteBuffer bytes, long offset) {}

  /// Another process has committed a transaction, so the page that was just read may be invalid.
  private static final class TreeChanged extends IOException {
    private static final long serialVersionUID = 1L;
  }

  /// @param wanted the names of the buckets that may be read later
  /// @throws MalformedFile if the file has no valid meta page, or is shorter than the meta page
  ///     declares
  public BoltReader(Disk.File file, Set<String> wanted) throws IOException {
    this.file = file;
    this.wanted = Set.copyOf(wanted);
    this.meta = findMeta();
    findBuckets();
  }

  private void findBuckets() throws IOException {
    while (true) {
      try {
        readRoot();
        return;
      } catch (TreeChanged _) {
        // Read the root of the new tree.
      }
    }
  }

  private void readRoot() throws IOException {
    seen.clear();
    buckets.clear();
    if (meta.pages() > Math.min(Integer.MAX_VALUE, file.size() / meta.pageBytes())) {
      throw new MalformedFile(
          file.size(), "it is truncated: its header declares %d bytes".formatted(meta.fileBytes()));
    }
    Visitor list =
        (entry, offset) -> {
          String name = entry.key().toStringUtf8();
          if (wanted.contains(name)) {
            ByteBuffer header =
                entry.value().asReadOnlyByteBuffer().slice().order(ByteOrder.LITTLE_ENDIAN);
            buckets.put(name, new Node(header, offset + entry.key().size()));
          }
        };
    new Walk(Page.FLAG_BUCKET, list, ByteString.EMPTY).visit(readPage(meta.root(), 0), 0);
  }

  /// Whether the file contains a bucket. The name must have been passed to the constructor.
  public boolean hasBucket(String bucket) {
    return buckets.containsKey(bucket);
  }

  /// Passes a bucket's entries to the visitor in key order. A missing bucket is treated as empty.
  /// Each bucket can be visited only once.
  ///
  /// @throws MalformedFile at the first invalid page
  public void visit(String name, Visitor visitor) throws IOException {
    Walk walk = new Walk(0, visitor, ByteString.EMPTY);
    while (true) {
      try {
        walkBucket(name, walk);
        return;
      } catch (TreeChanged _) {
        findBuckets();
        walk = new Walk(0, visitor, walk.last);
      }
    }
  }

  private void walkBucket(String name, Walk walk) throws IOException {
    Node bucket = buckets.get(name);
    if (bucket == null) {
      return;
    }
    int inline = bucket.bytes.limit() - Page.BUCKET_BYTES;
    require(inline >= 0, bucket.offset, "the header of a bucket is too short");
    long root = bucket.bytes.getLong(0);
    Node top =
        root != 0
            ? readPage(root, bucket.offset)
            : new Node(
                bucket.bytes.slice(Page.BUCKET_BYTES, inline).order(ByteOrder.LITTLE_ENDIAN),
                bucket.offset + Page.BUCKET_BYTES);
    walk.visit(top, 0);
  }

  /// Returns the newest valid meta page. It tries every page size, because the offset of page 1 is
  /// unknown if page 0 is corrupt.
  private MetaPage findMeta() throws IOException {
    Optional<MetaPage> first = metaAt(0);
    for (int bytes = PAGE_BYTES_MIN; bytes <= PAGE_BYTES_MAX; bytes *= 2) {
      int size = bytes;
      Optional<MetaPage> latest =
          Stream.of(first, metaAt(size))
              .flatMap(Optional::stream)
              .filter(found -> found.pageBytes() == size)
              .max(Comparator.comparingLong(MetaPage::transaction));
      if (latest.isPresent()) {
        return latest.get();
      }
    }
    throw new MalformedFile(
        0,
        "it is not an etcd snapshot; if it is compressed or encrypted, decompress or"
            + " decrypt it first");
  }

  private Optional<MetaPage> metaAt(long offset) throws IOException {
    return offset + MetaPage.USED_BYTES > file.size()
        ? Optional.empty()
        : MetaPage.decode(read(file, offset, MetaPage.USED_BYTES));
  }

  /// @param referrer the file offset of the reference to this page, for error messages
  private Node readPage(long number, long referrer) throws IOException {
    require(
        number >= MetaPage.COUNT && number < meta.pages(),
        referrer,
        "a page reference points outside the file");
    long offset = number * meta.pageBytes();
    ByteBuffer first = readFromTree(offset, meta.pageBytes());
    require(first.getLong(0) == number, offset, "a page has the wrong page ID");
    long pages = 1 + Integer.toUnsignedLong(first.getInt(12));
    long bytes = pages * meta.pageBytes();
    require(number + pages <= meta.pages(), offset, "a page extends beyond the end of the file");
    require(
        bytes <= (first.getShort(8) == Page.TYPE_LEAF ? LEAF_BYTES_MAX : PAGE_BYTES_MAX),
        offset,
        "a page is too large to be read");
    for (int each = (int) number; each < number + pages; each++) {
      require(!seen.get(each), offset, "a page is referenced twice");
      seen.set(each);
    }
    return new Node(pages == 1 ? first : readFromTree(offset, (int) bytes), offset);
  }

  private ByteBuffer readFromTree(long offset, int bytes) throws IOException {
    ByteBuffer content = read(file, offset, bytes);
    MetaPage newest = file.hasOtherWriter() ? findMeta() : meta;
    if (newest.transaction() != meta.transaction()) {
      meta = newest;
      throw new TreeChanged();
    }
    return content;
  }

  /// Reads exactly `bytes` bytes into a little-endian buffer.
  public static ByteBuffer read(Disk.File file, long offset, int bytes) throws IOException {
    return read(file, offset, bytes, Page.allocateBuffer(bytes));
  }

  /// Replaces the content of `buffer` with exactly `bytes` bytes, and returns it.
  public static ByteBuffer read(Disk.File file, long offset, int bytes, ByteBuffer buffer)
      throws IOException {
    buffer.clear();
    while (buffer.position() < bytes) {
      // Limit each read, because the JDK allocates a direct buffer of the same size.
      buffer.limit(Math.min(bytes, buffer.position() + PAGE_BYTES_MAX));
      long at = offset + buffer.position();
      require(file.read(at, buffer) >= 0, at, "it is truncated");
    }
    return buffer.flip();
  }

  private static void require(boolean condition, long offset, String reason) throws MalformedFile {
    if (!condition) {
      throw new MalformedFile(offset, reason);
    }
  }

  /// A traversal of one B+ tree in key order.
  private final class Walk {
    private final int flags;
    private final Visitor visitor;
    private final ByteString resumeAfter;
    private ByteString last;

    /// @param flags the flags that every leaf element must have
    /// @param resumeAfter the last key of an interrupted walk, or empty
    Walk(int flags, Visitor visitor, ByteString resumeAfter) {
      this.resumeAfter = resumeAfter;
      this.last = resumeAfter;
      this.flags = flags;
      this.visitor = visitor;
    }

    void visit(Node node, int depth) throws IOException {
      require(depth < DEPTH_MAX, node.offset, "a tree is too deep");
      require(node.bytes.limit() >= Page.HEADER_BYTES, node.offset, "a page has no header");
      short type = node.bytes.getShort(8);
      require(
          type == Page.TYPE_LEAF || type == Page.TYPE_BRANCH,
          node.offset,
          "a page is neither branch nor leaf");
      int end =
          Page.HEADER_BYTES + Short.toUnsignedInt(node.bytes.getShort(10)) * Page.ELEMENT_BYTES;
      require(
          end <= node.bytes.limit(), node.offset, "a page declares more elements than fit in it");
      for (int element = Page.HEADER_BYTES; element < end; element += Page.ELEMENT_BYTES) {
        if (type == Page.TYPE_BRANCH) {
          int next = element + Page.ELEMENT_BYTES;
          if (resumeAfter.isEmpty() || next == end || !wasVisited(firstKeyOfChild(node, next))) {
            visit(readPage(node.bytes.getLong(element + 8), node.offset + element), depth + 1);
          }
        } else {
          visitEntry(node, element);
        }
      }
    }

    private boolean wasVisited(ByteString key) {
      return !resumeAfter.isEmpty()
          && ByteString.unsignedLexicographicalComparator().compare(key, resumeAfter) <= 0;
    }

    private static ByteString firstKeyOfChild(Node branch, int element) throws MalformedFile {
      long keyAt = element + Integer.toUnsignedLong(branch.bytes.getInt(element));
      long bytes = Integer.toUnsignedLong(branch.bytes.getInt(element + 4));
      require(
          keyAt + bytes <= branch.bytes.limit(), branch.offset, "a key extends beyond its page");
      return ByteString.copyFrom(branch.bytes.slice((int) keyAt, (int) bytes));
    }

    private void visitEntry(Node leaf, int element) throws IOException {
      long offset = leaf.offset + element;
      long keyAt = element + Integer.toUnsignedLong(leaf.bytes.getInt(element + 4));
      long valueAt = keyAt + Integer.toUnsignedLong(leaf.bytes.getInt(element + 8));
      long end = valueAt + Integer.toUnsignedLong(leaf.bytes.getInt(element + 12));
      require(
          leaf.bytes.getInt(element) == flags,
          offset,
          "its buckets are not nested as in an etcd database");
      require(end <= leaf.bytes.limit(), offset, "an entry extends beyond its page");
      ByteString key = ByteString.copyFrom(leaf.bytes.slice((int) keyAt, (int) (valueAt - keyAt)));
      if (wasVisited(key)) {
        return;
      }
      require(
          ByteString.unsignedLexicographicalComparator().compare(last, key) < 0,
          offset,
          "keys are out of order");
      last = key;
      ByteString value =
          UnsafeByteOperations.unsafeWrap(leaf.bytes.slice((int) valueAt, (int) (end - valueAt)));
      visitor.visit(new BucketEntry(key, value), leaf.offset + keyAt);
    }
  }
}
