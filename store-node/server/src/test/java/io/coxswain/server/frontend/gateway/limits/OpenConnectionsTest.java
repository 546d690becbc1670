package io.coxswain.server.frontend.gateway.limits;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.server.limits.memory.Holder;
import org.junit.jupiter.api.Test;

class OpenConnectionsTest {
  private final OpenConnections<Integer> open = new OpenConnections<>();

  private void connect(int from, int to, Holder holder) {
    for (int i = from; i < to; i++) {
      open.add(i, Holder.ANONYMOUS);
      open.reassign(i, holder);
    }
  }

  @Test
  void theLargestUserLosesItsNewestConnection() {
    connect(0, 10, Holder.user("flood"));
    connect(10, 12, Holder.user("quiet"));

    assertThat(open.evictFor(Holder.ANONYMOUS)).hasValue(9);
    assertThat(open.evict()).hasValue(8);
  }

  @Test
  void anAnonymousFloodLosesItsOldestConnection() {
    connect(0, 2, Holder.user("quiet"));
    connect(2, 10, Holder.ANONYMOUS);

    assertThat(open.evictFor(Holder.ANONYMOUS)).hasValue(2);
  }

  @Test
  void withoutUsersOnlyAnotherHostEvicts() {
    connect(0, 10, Holder.host("a"));

    assertThat(open.evictFor(Holder.host("a"))).isEmpty();
    assertThat(open.evictFor(Holder.host("b"))).hasValue(9);
  }

  @Test
  void evictionsAreRateLimited() {
    connect(0, 100, Holder.user("flood"));
    for (int i = 0; i < OpenConnections.EVICTIONS_PER_TICK; i++) {
      assertThat(open.evictFor(Holder.ANONYMOUS)).isPresent();
    }

    assertThat(open.evictFor(Holder.ANONYMOUS)).isEmpty();
    open.tick();
    assertThat(open.evictFor(Holder.ANONYMOUS)).isPresent();
  }
}
