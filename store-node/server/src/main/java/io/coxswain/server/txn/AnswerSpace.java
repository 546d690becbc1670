package io.coxswain.server.txn;

import io.coxswain.server.mvcc.KvReads;
import io.coxswain.server.mvcc.RangeQuery;
import io.coxswain.server.mvcc.ReadCost;
import io.coxswain.server.mvcc.WriteTxn;
import org.jspecify.annotations.Nullable;

/// Room for what one request reads while it is applied. Every member applies the request, but only the one whose client waits builds
/// the answer, and no larger one than it has memory for: reading changes nothing, so the state stays the same on all.
public final class AnswerSpace {
  /// Nobody waits.
  public static final AnswerSpace NONE = new AnswerSpace(null);

  /// Null: none of the rest goes into the answer.
  private @Nullable ReadCost left;

  private boolean exceeded;
  private long takenBytes;

  private AnswerSpace(@Nullable ReadCost left) {
    this.left = left;
  }

  /// More time than was allowed when it was proposed: the range may have grown a little since.
  public static AnswerSpace of(long bytesMax) {
    return new AnswerSpace(new ReadCost(bytesMax, 2 * ReadCost.TXN_NANOS));
  }

  /// Whether what the query finds goes into the answer; if so its cost is taken.
  boolean fits(WriteTxn txn, RangeQuery query) {
    ReadCost before = left;
    if (before == null) {
      return false;
    }
    try {
      ReadCost cost = txn.cost(query, before);
      left = before.minus(cost);
      takenBytes += cost.bytes();
      return true;
    } catch (KvReads.AnswerTooLarge _) {
      exceeded = true;
      left = null;
      return false;
    }
  }

  /// The memory that the response takes so far.
  public long takenBytes() {
    return takenBytes;
  }

  /// Whether something that belongs to the answer did not fit: what was built is worth nothing.
  public boolean isExceeded() {
    return exceeded;
  }
}
