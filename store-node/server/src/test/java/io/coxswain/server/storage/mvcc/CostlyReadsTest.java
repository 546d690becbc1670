package io.coxswain.server.storage.mvcc;

import static io.coxswain.server.storage.mvcc.KvMember.bytes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.coxswain.api.mvcc.KeyValue;
import io.coxswain.server.sim.ModelStateStore;
import io.coxswain.server.sim.SeededRandomness;
import io.coxswain.server.sim.SimulatedDisk;
import io.coxswain.server.storage.mvcc.RangeQuery.Filters;
import io.coxswain.server.storage.mvcc.RangeQuery.Order;
import io.coxswain.server.storage.mvcc.RangeQuery.Target;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Ranges for which many keys, or all values, have to be looked at.
class CostlyReadsTest {
  private static final int KEYS = 50_000;
  private static final ByteString ZERO = ByteString.copyFrom(new byte[1]);
  private static final ReadCost SOON = new ReadCost(Long.MAX_VALUE, ReadCost.STEP_NANOS);

  private final SeededRandomness random = new SeededRandomness(1);
  private final KvMember member;

  CostlyReadsTest() throws IOException {
    member =
        new KvMember(
            ModelStateStore.on(new SimulatedDisk(random.split()), random.split()), "state");
  }

  /// All keys have been made at revision 2; some were changed at 3, far from each other.
  @BeforeEach
  void fill() {
    member.txn(txn -> {
      for (int i = 0; i < KEYS; i++) {
        txn.put(key(i), bytes("value " + (KEYS - i)), 0, false);
      }
    });
    member.txn(txn -> changed().forEach(i -> txn.put(key(i), bytes("changed"), 0, false)));
  }

  private static ByteString key(int i) {
    return bytes("key%06d".formatted(i));
  }

  private static Stream<Integer> changed() {
    return Stream.of(7, 8, 9_000, 9_999, 11_001, 49_999);
  }

  @Test
  void sortingByValueTakesManySteps() {
    RangeQuery last = query(0, 2, Order.DESCENDING, Target.VALUE, Filters.NONE);
    assertThat(keysOf(inSteps(last, 100))).containsExactly("key040001", "key040002");
  }

  @Test
  void whatPassesAFilterMayLieFarApart() {
    RangeQuery filtered = query(0, 0, Order.NONE, Target.KEY, new Filters(3, 0, 0, 0));
    assertThat(keysOf(inSteps(filtered, 2)))
        .isEqualTo(changed().map(i -> key(i).toStringUtf8()).toList());
  }

  /// There are far too many changes since then to take them back.
  @Test
  void whatLivedLongAgoIsLookedUpOnDiskInSteps() {
    member.txn(txn -> txn.deleteRange(bytes("key0"), bytes("key02"), false));
    RangeQuery then = query(3, 1, Order.NONE, Target.KEY, Filters.NONE);
    assertThat(keysOf(inSteps(then, 40))).containsExactly("key000000");
    assertThat(member.kv().range(then).count()).isEqualTo(KEYS);
  }

  @Test
  void laterPagesOfAnOldRevisionDoNotCountTheRestAgain() {
    KvRangeResult page = member.kv().range(query(0, 100, Order.NONE, Target.KEY, Filters.NONE));
    member.txn(txn -> txn.deleteRange(bytes("key01"), bytes("key03"), false));
    for (int read = 100; read < 1000; read += 100) {
      assertThat(page.more()).isTrue();
      page = member.kv().range(pageAfter(read - 1, ZERO, 3), SOON);
      assertThat(page.count()).isEqualTo(KEYS - read);
    }
    assertThat(member.kv().range(pageAfter(99, key(5000), 3)).count()).isEqualTo(4900);
    member.txn(txn -> txn.deleteRange(bytes("key03"), ZERO, false));
    assertThat(member.kv().range(pageAfter(99, ZERO, 4)).count()).isEqualTo(KEYS - 20_100);
  }

  private static RangeQuery pageAfter(int last, ByteString end, long revision) {
    return new RangeQuery(
        key(last).concat(ZERO),
        end,
        revision,
        100,
        Order.NONE,
        Target.KEY,
        false,
        false,
        Filters.NONE);
  }

  @Test
  void comparingValuesCostsMoreThanComparingRevisions() {
    RangeQuery values = RangeQuery.ofRange(ZERO, ZERO);
    RangeQuery revisions =
        new RangeQuery(ZERO, ZERO, 0, 0, Order.NONE, Target.KEY, true, false, Filters.NONE);
    long ofRevisions = member.kv().estimateVisitNanos(revisions, Long.MAX_VALUE);
    assertThat(ofRevisions).isPositive().isLessThan(ReadCost.TXN_NANOS);
    assertThat(member.kv().estimateVisitNanos(values, Long.MAX_VALUE))
        .isGreaterThan(ReadCost.TXN_NANOS);
    assertThat(member.kv().estimateVisitNanos(values, ofRevisions))
        .as("stops when it is more than that")
        .isBetween(ofRevisions, 2 * ofRevisions);
  }

  /// Answers it whole and in pieces, between which others have their turn.
  private List<KeyValue> inSteps(RangeQuery query, int stepsLeast) {
    assertThatThrownBy(() -> member.kv().range(query, SOON))
        .isInstanceOf(KvReads.ReadCostExceeded.class);
    int steps = 1;
    List<KeyValue> found = new ArrayList<>();
    try (RangeScan scan = member.kv().scan(query, Long.MAX_VALUE)) {
      while (!scan.prepare()) {
        steps++;
      }
      for (KeyValue next = scan.next(); next != null; next = scan.next()) {
        found.add(next);
      }
      assertThat(scan.summary().count()).isEqualTo(member.kv().range(query).count());
    }
    assertThat(steps).isGreaterThanOrEqualTo(stepsLeast);
    assertThat(found).isEqualTo(member.kv().range(query).keyValues());
    return found;
  }

  private static List<String> keysOf(List<KeyValue> found) {
    return found.stream().map(one -> one.getKey().toStringUtf8()).toList();
  }

  private static RangeQuery query(
      long revision, long limit, Order order, Target target, Filters filters) {
    return new RangeQuery(ZERO, ZERO, revision, limit, order, target, false, false, filters);
  }
}
