package io.coxswain.server.storage.mvcc;

import com.google.protobuf.ByteString;

/// A read of one key or a range, with etcd's options (etcdserverpb.RangeRequest).
///
/// @param rangeEnd empty for the single key, one zero byte for all keys from `key` on, and
///     otherwise the exclusive end
/// @param revision 0 or less for the current revision
/// @param limit 0 for no limit
public record RangeQuery(
    ByteString key,
    ByteString rangeEnd,
    long revision,
    long limit,
    Order order,
    Target target,
    boolean keysOnly,
    boolean countOnly,
    Filters filters) {

  /// The sort order. `NONE` with a target other than the key sorts in ascending order.
  public enum Order {
    NONE,
    ASCENDING,
    DESCENDING
  }

  /// The field to sort by.
  public enum Target {
    KEY,
    VERSION,
    CREATE,
    MOD,
    VALUE
  }

  /// Bounds on the keys' mod and create revisions. 0 means no bound.
  public record Filters(long minMod, long maxMod, long minCreate, long maxCreate) {
    public static final Filters NONE = new Filters(0, 0, 0, 0);
  }

  /// One key at the current revision.
  public static RangeQuery ofKey(ByteString key) {
    return ofRange(key, ByteString.EMPTY);
  }

  /// All keys of a range at the current revision.
  public static RangeQuery ofRange(ByteString key, ByteString rangeEnd) {
    return new RangeQuery(key, rangeEnd, 0, 0, Order.NONE, Target.KEY, false, false, Filters.NONE);
  }
}
