package io.coxswain.server.limits.memory;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.server.limits.memory.WaitingPool.Entry;
import io.coxswain.server.limits.memory.WaitingPool.Limits;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// The order of grants. `ResponseBudgetTest` and `InboundBudgetTest` cover limits and eviction.
class WaitingPoolTest {
  private long now;
  private final WaitingPool<Entry> pool =
      new WaitingPool<>(new Limits(8, 8, 0, 1, 5, 10), () -> now);

  @Test
  void alternatesBetweenContinuationsAndNewEntries() {
    Entry fresh = enqueue("a", false);
    Entry first = enqueue("a", true);
    Entry second = enqueue("a", true);
    assertThat(Stream.generate(pool::grantNext).limit(3)).containsExactly(first, fresh, second);
  }

  @Test
  void congestionServesTheNewestOfTheNextHolderThenTheNewestOfAll() {
    enqueue("a", false);
    Entry newestOfA = enqueue("a", false);
    enqueue("b", false);
    Entry newest = enqueue("c", false);
    now++;
    assertThat(Stream.generate(pool::grantNext).limit(2)).containsExactly(newestOfA, newest);
  }

  private Entry enqueue(String user, boolean continuation) {
    Entry entry = new Entry(Holder.user(user)) {};
    pool.enqueue(entry, 1, continuation);
    return entry;
  }
}
