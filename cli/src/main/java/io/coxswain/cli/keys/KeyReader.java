package io.coxswain.cli.keys;

import com.google.protobuf.ByteString;
import io.coxswain.api.etcd.RangeRequest;
import io.coxswain.api.etcd.RangeResponse;
import io.coxswain.api.mvcc.KeyValue;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/// Reads ranges of any size in pages, and holds only one page in memory.
public final class KeyReader {
  private static final int FIRST_PAGE_KEYS = 16;
  private static final int PAGE_KEYS_MAX = 512;
  private static final long PAGE_BYTES_TARGET = 4 << 20;

  private final Function<RangeRequest, RangeResponse> range;

  /// An entry of one level of the key tree.
  ///
  /// @param name a key, or a prefix that ends with a slash
  /// @param count the number of keys with that prefix, or 1 for a key
  public record Child(ByteString name, boolean isPrefix, long count) {}

  /// @param range sends one request
  public KeyReader(Function<RangeRequest, RangeResponse> range) {
    this.range = range;
  }

  /// Reads all keys of the request at one revision, in key order.
  public void readPages(RangeRequest request, Consumer<List<KeyValue>> pages) {
    RangeRequest.Builder next = request.toBuilder().setLimit(FIRST_PAGE_KEYS);
    while (true) {
      RangeResponse page = range.apply(next.build());
      pages.accept(page.getKvsList());
      if (!page.getMore()) {
        return;
      }
      if (next.getRevision() == 0) {
        next.setRevision(page.getHeader().getRevision());
      }
      long fittingKeys = PAGE_BYTES_TARGET * page.getKvsCount() / page.getSerializedSize();
      next.setKey(page.getKvsList().getLast().getKey().concat(KeySpan.ZERO_BYTE))
          .setLimit(Math.clamp(fittingKeys, 1, PAGE_KEYS_MAX));
    }
  }

  /// Lists the keys with a prefix, grouped up to the next slash. A group that reaches the end of a
  /// page is counted by the member and skipped, so each child costs at most two requests.
  ///
  /// Every request reads the latest revision, at which a member counts in logarithmic time. To count
  /// at an older revision, it may have to scan the keys on disk.
  public void listLevel(ByteString prefix, Consumer<List<Child>> pages) {
    RangeRequest.Builder next =
        KeySpan.ofPrefix(prefix).newRangeRequest().setKeysOnly(true).setLimit(FIRST_PAGE_KEYS);
    while (true) {
      RangeResponse page = range.apply(next.build());
      List<Child> children = groupByChild(page.getKvsList(), prefix.size());
      if (!page.getMore()) {
        pages.accept(children);
        return;
      }
      next.setLimit(Math.min(PAGE_KEYS_MAX, FIRST_PAGE_KEYS * children.size()));
      Child last = children.getLast();
      if (last.isPrefix()) {
        KeySpan below = KeySpan.ofPrefix(last.name());
        children.set(children.size() - 1, new Child(last.name(), true, count(below)));
        next.setKey(below.rangeEnd());
      } else {
        next.setKey(last.name().concat(KeySpan.ZERO_BYTE));
      }
      pages.accept(children);
    }
  }

  public long count(KeySpan span) {
    return range.apply(span.newRangeRequest().setCountOnly(true).build()).getCount();
  }

  private static List<Child> groupByChild(List<KeyValue> sorted, int prefixLength) {
    List<Child> children = new ArrayList<>();
    for (KeyValue pair : sorted) {
      Child child = childOf(pair.getKey(), prefixLength);
      if (!children.isEmpty() && children.getLast().name().equals(child.name())) {
        child = new Child(child.name(), true, children.removeLast().count() + 1);
      }
      children.add(child);
    }
    return children;
  }

  private static Child childOf(ByteString key, int prefixLength) {
    // A leading slash is not a level of its own, so the top level shows /registry/ rather than /.
    for (int at = Math.max(1, prefixLength); at < key.size(); at++) {
      if (key.byteAt(at) == '/') {
        return new Child(key.substring(0, at + 1), true, 1);
      }
    }
    return new Child(key, false, 1);
  }
}
