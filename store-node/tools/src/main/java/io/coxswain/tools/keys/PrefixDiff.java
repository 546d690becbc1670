package io.coxswain.tools.keys;

import com.google.protobuf.ByteString;
import io.coxswain.api.mvcc.KeyValue;
import io.coxswain.server.base.keys.KeyRange;
import io.coxswain.server.cluster.backup.Replica;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/// Compares a prefix in a past state with the running cluster, page by page.
record PrefixDiff(KeyRange prefix, Replica past, LiveCluster cluster, PrefixRestore.Leases leases) {
  private static final int PAGE_BYTES = 256 << 10;

  enum Action {
    CREATE,
    UPDATE,
    DELETE,
    SKIP,
    KEEP
  }

  /// The action that the restore takes for one key.
  ///
  /// @param current the key in the running cluster, or the default instance (revision 0) if it is
  ///     absent
  /// @param wanted the key with the value and lease to write
  /// @param expiredLease the ID of the key's former lease if that lease is gone, otherwise 0
  record Difference(Action action, KeyValue current, KeyValue wanted, long expiredLease) {
    boolean needsWrite() {
      return action != Action.SKIP && action != Action.KEEP;
    }

    /// Whether the write takes the key away from its current lease.
    boolean detachesFromLease() {
      return needsWrite()
          && current.getLease() != 0
          && (action == Action.DELETE || current.getLease() != wanted.getLease());
    }
  }

  interface Visitor {
    void visit(Difference difference) throws IOException;
  }

  /// Visits every key that exists in the past state or at this revision of the cluster, in key order.
  void visit(long revision, Visitor visitor) throws IOException {
    Cursor before = new Cursor(prefix.from(), this::readPageOfPastState);
    Cursor live =
        new Cursor(prefix.from(), from -> cluster.readPage(from, prefix.rangeEnd(), revision));
    while (before.hasNext() || live.hasNext()) {
      int order = compareNextKeys(before, live);
      KeyValue current = order < 0 ? KeyValue.getDefaultInstance() : live.next();
      visitor.visit(
          order > 0
              ? new Difference(Action.DELETE, current, current, 0)
              : compare(before.next(), current));
    }
  }

  private static int compareNextKeys(Cursor left, Cursor right) {
    if (left.hasNext() && right.hasNext()) {
      return ByteString.unsignedLexicographicalComparator().compare(left.key(), right.key());
    }
    return left.hasNext() ? -1 : 1;
  }

  private Difference compare(KeyValue before, KeyValue current) throws IOException {
    long lease = before.getLease();
    boolean attaches = lease != 0 && lease != current.getLease();
    boolean expired = attaches && !cluster.hasLease(lease);
    KeyValue wanted = expired ? before.toBuilder().clearLease().build() : before;
    Action action;
    if (attaches && !(expired ? leases.detachExpired() : leases.recreateLeased())) {
      action = Action.SKIP;
    } else if (current.getModRevision() == 0) {
      action = Action.CREATE;
    } else if (current.getValue().equals(wanted.getValue())
        && current.getLease() == wanted.getLease()) {
      action = Action.KEEP;
    } else {
      action = Action.UPDATE;
    }
    return new Difference(action, current, wanted, expired ? lease : 0);
  }

  private List<KeyValue> readPageOfPastState(ByteString from) {
    List<KeyValue> page = new ArrayList<>();
    long[] bytes = {0};
    past.visitKeys(
        from,
        prefix.rangeEnd(),
        found -> {
          page.add(found);
          bytes[0] += found.getSerializedSize();
          return bytes[0] < PAGE_BYTES;
        });
    return page;
  }

  private interface Pages {
    List<KeyValue> readFrom(ByteString key) throws IOException;
  }

  private static final class Cursor {
    private final Pages pages;
    private final Deque<KeyValue> page;

    Cursor(ByteString first, Pages pages) throws IOException {
      this.pages = pages;
      this.page = new ArrayDeque<>(pages.readFrom(first));
    }

    boolean hasNext() {
      return !page.isEmpty();
    }

    ByteString key() {
      return page.getFirst().getKey();
    }

    KeyValue next() throws IOException {
      KeyValue next = page.removeFirst();
      if (page.isEmpty()) {
        page.addAll(pages.readFrom(KeyRange.successor(next.getKey())));
      }
      return next;
    }
  }
}
