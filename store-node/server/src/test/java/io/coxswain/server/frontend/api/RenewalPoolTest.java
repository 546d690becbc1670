package io.coxswain.server.frontend.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.server.limits.memory.Holder;
import org.junit.jupiter.api.Test;

class RenewalPoolTest {
  private final RenewalPool pool = new RenewalPool();

  @Test
  void aFullPoolStillLendsToAnotherUser() {
    assertThat(borrowAll("flood")).isEqualTo(RenewalPool.SIZE);
    assertThat(borrowAll("quiet")).isEqualTo(RenewalPool.RESERVED_PER_HOLDER);
  }

  private int borrowAll(String user) {
    int count = 0;
    while (pool.tryBorrowSlot(Holder.user(user), user, count + 1)) {
      count++;
    }
    return count;
  }
}
