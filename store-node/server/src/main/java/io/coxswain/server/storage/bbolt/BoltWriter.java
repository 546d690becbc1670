package io.coxswain.server.storage.bbolt;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Packs sorted buckets into bbolt pages, bottom-up, with one open page per tree level. It emits
/// pages in file order, starting at page 2. The two meta pages are known only at the end, so
/// streaming a file takes two runs: one for its [MetaPage] and one for its other pages.
public final class BoltWriter {
  /// The transaction ID. It is even, because bbolt writes even transactions to meta page 0.
  private static final long TRANSACTION = 2;

  /// Limits a page's padding to an eighth of its data, because padding counts toward etcd's quota.
  /// A page that would need more padding takes the next entry too, and grows into overflow pages.
  private static final int PADDING_DIVISOR = 8;

  private final Consumer<Page> out;
  private final Level buckets = new Level(Page.Kind.BUCKETS);
  private Level leaves = new Level(Page.Kind.LEAF);
  private long nextPage = MetaPage.COUNT;

  public BoltWriter(Consumer<Page> out) {
    this.out = out;
  }

  /// Adds an entry to the current bucket. Keys must be non-empty and in ascending byte order.
  public void add(BucketEntry entry) {
    leaves.add(entry);
  }

  /// Ends the current bucket and names it. Names must be in ascending byte order.
  public void endBucket(String name) {
    buckets.add(BucketEntry.of(name, encodePageReference(leaves.finish(), Page.BUCKET_BYTES)));
    leaves = new Level(Page.Kind.LEAF);
  }

  /// Writes the last pages.
  public MetaPage finish() {
    long root = buckets.finish();
    return new MetaPage(Page.BYTES, root, nextPage, TRANSACTION);
  }

  private static ByteString encodePageReference(long page, int bytes) {
    return ByteString.copyFrom(Page.allocateBuffer(bytes).putLong(0, page));
  }

  /// Builds the current page of one level of the B+ tree.
  private final class Level {
    private final Page.Kind kind;
    private List<BucketEntry> entries = new ArrayList<>();
    private int bytes = Page.HEADER_BYTES;
    private @Nullable Level parent;

    Level(Page.Kind kind) {
      this.kind = kind;
    }

    void add(BucketEntry entry) {
      int free = pageCount() * Page.BYTES - bytes;
      boolean full = kind.bytesOf(entry) > free && free <= bytes / PADDING_DIVISOR;
      if (full && kind != Page.Kind.BRANCH) {
        flushToParent();
      } else if (full && entries.size() > 2) {
        // Move the last child to the next branch page, so that the page starts with two children.
        // bbolt panics when it rebalances the only child of a branch page.
        BucketEntry carried = entries.removeLast();
        bytes -= kind.bytesOf(carried);
        flushToParent();
        append(carried);
      }
      append(entry);
    }

    private void append(BucketEntry entry) {
      entries.add(entry);
      bytes += kind.bytesOf(entry);
    }

    /// Writes the open pages of this level and those above, and returns the root's page number.
    long finish() {
      return parent == null ? writePage() : flushToParent().finish();
    }

    private Level flushToParent() {
      if (parent == null) {
        parent = new Level(Page.Kind.BRANCH);
      }
      ByteString first = entries.getFirst().key();
      parent.add(new BucketEntry(first, encodePageReference(writePage(), Long.BYTES)));
      return parent;
    }

    private long writePage() {
      Page page = new Page(nextPage, kind, entries, pageCount());
      nextPage += page.pages();
      entries = new ArrayList<>();
      bytes = Page.HEADER_BYTES;
      out.accept(page);
      return page.number();
    }

    private int pageCount() {
      return Math.ceilDiv(bytes, Page.BYTES);
    }
  }
}
