package io.coxswain.server.statemachine.watch;

import com.google.protobuf.ByteString;
import io.coxswain.api.mvcc.KeyValue;
import io.coxswain.server.base.lane.Crank;
import io.coxswain.server.base.world.FakeClock;
import io.coxswain.server.limits.memory.Ledger;
import io.coxswain.server.limits.memory.MemoryPlan;
import io.coxswain.server.limits.pacing.FakePacing;
import io.coxswain.server.statemachine.watch.WatchStream.WatchSpec;
import io.coxswain.server.storage.mvcc.ChangeCursor;
import io.coxswain.server.storage.mvcc.KvRangeResult;
import io.coxswain.server.storage.mvcc.KvReads;
import io.coxswain.server.storage.mvcc.RangeQuery;
import io.coxswain.server.storage.mvcc.RangeScan;
import io.coxswain.server.storage.mvcc.ReadCost;
import io.coxswain.server.storage.mvcc.RevisionScan;
import io.coxswain.server.storage.mvcc.ToyKv;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// A watch lane on a toy store, run by hand.
final class WatchWorld {
  static final long PROGRESS_SECONDS = 600;

  final ToyKv kv = new ToyKv();
  private final FakeClock clock = new FakeClock();
  private final Crank<WatchLane.Wake> crank = new Crank<>(clock, 1);
  private final WatchLane lane;
  final FakePacing pacing = new FakePacing();

  /// What may wait for clients.
  final Ledger memory = new Ledger(MemoryPlan.DEFAULT);

  WatchWorld(long ringBytesMax) {
    var settings = new WatchLane.Settings(ringBytesMax, 1000, PROGRESS_SECONDS * 1_000_000_000L);
    Reads reads = new Reads(kv);
    lane = new WatchLane(crank, settings, reads, reads, clock, memory, pacing);
    crank.run(lane);
  }

  /// A revision, delivered.
  void put(String... keys) {
    putQuietly(keys);
    settle();
  }

  /// A revision that the lane has not looked at yet.
  void putQuietly(String... keys) {
    putOf("v", keys);
  }

  void putOf(String value, String... keys) {
    var changes = kv.apply(value, keys);
    lane.onApplied(List.of(new AppliedRevision(kv.revision(), changes)));
  }

  /// A revision that reached the store by way of an installed snapshot.
  void putInSnapshot(String... keys) {
    kv.apply("v", keys);
  }

  void restarted() {
    lane.restartAt(kv.revision());
    settle();
  }

  /// A change of users or roles that the lane has not looked at yet.
  void changeAuth() {
    lane.onAuthChanged();
  }

  void compact(long revision) {
    kv.compact(revision);
  }

  WatchStream open(WatchOutlet outlet) {
    return lane.open(outlet);
  }

  void settle() {
    crank.untilIdle();
  }

  void turn() {
    crank.turn();
  }

  void passSeconds(long seconds) {
    clock.advanceSeconds(seconds);
    settle();
  }

  long nanoTime() {
    return clock.nanoTime();
  }

  WatchLane.Counts counts() {
    return lane.counts();
  }

  long revision() {
    return kv.revision();
  }

  static WatchSpec key(String key, long startRevision) {
    return range(key, "", startRevision);
  }

  static WatchSpec range(String from, String to, long startRevision) {
    return new WatchSpec(bytes(from), bytes(to), startRevision, false, false, false, false, false);
  }

  static ByteString bytes(String text) {
    return ByteString.copyFromUtf8(text);
  }

  private record Reads(ToyKv kv) implements KvReads, PastChanges {
    @Override
    public ChangeCursor openCursor(long revision) {
      return kv.historyFrom(revision);
    }

    @Override
    public RevisionScan scanRevision(long revision) {
      return kv.scanRevision(revision);
    }

    @Override
    public KvRangeResult range(RangeQuery query, ReadCost max) {
      throw new UnsupportedOperationException("watchers read changes, not ranges");
    }

    @Override
    public RangeScan scan(RangeQuery query, long heldBytesMax) {
      throw new UnsupportedOperationException("watchers read changes, not ranges");
    }

    @Override
    public ReadCost estimateCost(RangeQuery query, ReadCost max) {
      throw new UnsupportedOperationException("watchers read changes, not ranges");
    }

    @Override
    public boolean visit(RangeQuery query, Predicate<KeyValue> visitor) {
      throw new UnsupportedOperationException("watchers read changes, not ranges");
    }

    @Override
    public long estimateVisitNanos(RangeQuery query, long nanosMax) {
      throw new UnsupportedOperationException("watchers read changes, not ranges");
    }

    @Override
    public boolean visitSizes(@Nullable ByteString behind, SizeVisitor visitor) {
      throw new UnsupportedOperationException("watchers read changes, not ranges");
    }

    @Override
    public long currentRevision() {
      return kv.revision();
    }

    @Override
    public long compactedRevision() {
      return kv.compacted();
    }
  }
}
