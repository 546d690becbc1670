package io.coxswain.server.limits.memory;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class FairPoolTest {
  private long capacity = 100;
  private final FairPool pool = new FairPool(() -> capacity);
  private final List<String> evicted = new ArrayList<>();

  private boolean take(String user, long size) {
    return pool.newReservation(Holder.user(user), () -> evicted.add(user + size)).tryResize(size);
  }

  @Test
  void theLargestHolderIsRejectedAndLosesItsNewestReservation() {
    assertThat(take("a", 50) && take("a", 20) && take("b", 30)).isTrue();

    assertThat(take("a", 1)).isFalse();
    assertThat(take("c", 5)).isTrue();
    assertThat(evicted).containsExactly("a20");
    assertThat(pool.used()).isEqualTo(85);
  }

  @Test
  void equalHoldersDoNotDisplaceEachOther() {
    assertThat(take("a", 50) && take("b", 50)).isTrue();

    assertThat(take("c", 50)).isFalse();
    assertThat(evicted).isEmpty();
  }

  @Test
  void aRejectedRequestEvictsNothing() {
    assertThat(take("a", 60) && take("a", 40)).isTrue();

    assertThat(take("b", 70)).isFalse();
    assertThat(evicted).isEmpty();
    assertThat(pool.used()).isEqualTo(100);
  }

  @Test
  void anEvictedReservationCannotGrowOrBeReleasedTwice() {
    FairPool.Reservation all = pool.newReservation(Holder.ANONYMOUS, () -> {});
    assertThat(all.tryResize(100) && take("b", 1)).isTrue();

    assertThat(all.tryResize(1)).isFalse();
    all.release();
    assertThat(pool.used()).isEqualTo(1);
  }

  @Test
  void aPoolAboveItsCapacityAdmitsASmallHolderWithoutGrowing() {
    assertThat(take("a", 90) && take("a", 10)).isTrue();
    capacity = 20;

    assertThat(take("b", 10)).isTrue();
    assertThat(evicted).containsExactly("a10");
  }

  @Test
  void aHolderWithinAnEqualShareIsNeverRejectedOrEvicted() {
    Random random = new Random(1);
    FairPool.Reservation quiet =
        pool.newReservation(Holder.user("quiet"), () -> evicted.add("quiet"));
    for (int i = 0; i < 5000; i++) {
      var _ = take("flood" + random.nextInt(3), 1 + random.nextInt(40));
      assertThat(quiet.tryResize(random.nextInt(26))).isTrue();
      assertThat(pool.used()).isLessThanOrEqualTo(capacity);
    }
    assertThat(evicted).isNotEmpty().doesNotContain("quiet");
  }
}
