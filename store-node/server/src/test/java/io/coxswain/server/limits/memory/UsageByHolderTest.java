package io.coxswain.server.limits.memory;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;

class UsageByHolderTest {
  @Test
  void theLargestHolderIsFoundHoweverRarelyItIsAskedFor() {
    Random random = new Random(1);
    UsageByHolder<Integer> holdings = new UsageByHolder<>();
    long[] sizes = new long[8];
    for (int query = 0; query < 2000; query++) {
      for (int change = random.nextInt(20); change > 0; change--) {
        int item = random.nextInt(sizes.length);
        sizes[item] = random.nextBoolean() ? 0 : random.nextInt(100);
        holdings.setItemSize(Holder.connection(item), item, sizes[item]);
      }
      assertThat(
              holdings.itemsOfLargestHolderAbove(0).stream().mapToLong(item -> sizes[item]).sum())
          .isEqualTo(Arrays.stream(sizes).max().orElseThrow());
    }
  }
}
