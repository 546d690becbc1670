package io.coxswain.server.bbolt;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Packs sorted buckets into pages, bottom-up, with one open page for each level of the tree. Pages come out in the order of the file, from page 2 on. The two
/// before them are known last: to stream a file, pack it once for its [MetaPage] and once for its bytes.
public final class BoltWriter {
  /// Even, as bbolt would have it on page 0.
  private static final long TRANSACTION = 2;

  /// A page overflows rather than leave more than this part of it empty: padding counts against etcd's quota.
  private static final int PADDING_DIVISOR = 8;

  private final Consumer<Page> out;
  private final Level buckets = new Level(Page.Kind.BUCKETS);
  private Level leaves = new Level(Page.Kind.LEAF);
  private long nextPage = MetaPage.COUNT;

  public BoltWriter(Consumer<Page> out) {
    this.out = out;
  }

  /// Adds to the present bucket. Keys must ascend bytewise, and none is empty.
  public void add(BucketEntry entry) {
    leaves.add(entry);
  }

  /// Makes a bucket of all that was added since the last one. Names must ascend bytewise.
  public void endBucket(String name) {
    buckets.add(BucketEntry.of(name, reference(leaves.finish(), Page.BUCKET_BYTES)));
    leaves = new Level(Page.Kind.LEAF);
  }

  /// Writes the last pages.
  public MetaPage finish() {
    long root = buckets.finish();
    return new MetaPage(Page.BYTES, root, nextPage, TRANSACTION);
  }

  private static ByteString reference(long page, int bytes) {
    return ByteString.copyFrom(Page.buffer(bytes).putLong(0, page));
  }

  /// The open page of one level.
  private final class Level {
    private final Page.Kind kind;
    private List<BucketEntry> entries = new ArrayList<>();
    private int bytes = Page.HEADER_BYTES;
    private @Nullable Level above;

    Level(Page.Kind kind) {
      this.kind = kind;
    }

    void add(BucketEntry entry) {
      int free = pages() * Page.BYTES - bytes;
      boolean full = kind.bytesOf(entry) > free && free <= bytes / PADDING_DIVISOR;
      if (full && kind != Page.Kind.BRANCH) {
        handUp();
      } else if (full && entries.size() > 2) {
        // The next branch begins with two children: bbolt panics when it rebalances an only child.
        BucketEntry carried = entries.removeLast();
        bytes -= kind.bytesOf(carried);
        handUp();
        append(carried);
      }
      append(entry);
    }

    private void append(BucketEntry entry) {
      entries.add(entry);
      bytes += kind.bytesOf(entry);
    }

    /// Closes this level and those above; answers the root.
    long finish() {
      return above == null ? write() : handUp().finish();
    }

    private Level handUp() {
      if (above == null) {
        above = new Level(Page.Kind.BRANCH);
      }
      ByteString first = entries.getFirst().key();
      above.add(new BucketEntry(first, reference(write(), Long.BYTES)));
      return above;
    }

    private long write() {
      Page page = new Page(nextPage, kind, entries, pages());
      nextPage += page.pages();
      entries = new ArrayList<>();
      bytes = Page.HEADER_BYTES;
      out.accept(page);
      return page.number();
    }

    private int pages() {
      return Math.ceilDiv(bytes, Page.BYTES);
    }
  }
}
