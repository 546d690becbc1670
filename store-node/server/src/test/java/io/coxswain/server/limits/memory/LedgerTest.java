package io.coxswain.server.limits.memory;

import static io.coxswain.server.limits.memory.Share.ANSWERS;
import static io.coxswain.server.limits.memory.Share.REQUESTS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LedgerTest {
  private final Ledger ledger = new Ledger(MemoryPlan.DEFAULT);
  private final long all = ledger.bytesMax(ANSWERS);

  @Test
  void aShareIsTakenUpToItsBoundAndNoFurther() {
    assertThat(ledger.tryReserve(ANSWERS, all - 1)).isTrue();
    assertThat(ledger.tryReserve(ANSWERS, 2)).isFalse();
    assertThat(ledger.tryReserve(ANSWERS, 1)).isTrue();
    assertThat(ledger.tryReserve(REQUESTS, 1)).as("another share").isTrue();

    ledger.release(ANSWERS, all);
    assertThat(ledger.used(ANSWERS)).isZero();
    assertThat(ledger.peak(ANSWERS)).isEqualTo(all);
  }

  @Test
  void whatIsThereAlreadyIsCountedBeyondTheBound() {
    ledger.reserve(ANSWERS, all + 5);
    assertThat(ledger.used(ANSWERS)).isEqualTo(all + 5);
    assertThat(ledger.tryReserve(ANSWERS, 0)).isFalse();
  }

  @Test
  void moreThanWasTakenNeverComesBack() {
    ledger.reserve(ANSWERS, 3);
    assertThatThrownBy(() -> ledger.release(ANSWERS, 5)).hasMessageContaining("2 more");
    assertThat(ledger.used(ANSWERS)).isEqualTo(3);
  }

  @Test
  void manyAtOnceNeverExceedTheBound() {
    CompletableFuture<?>[] takers =
        IntStream.range(0, 8)
            .mapToObj(_ ->
                CompletableFuture.runAsync(() -> {
                  for (int i = 0; i < 20_000; i++) {
                    if (ledger.tryReserve(ANSWERS, all / 3)) {
                      ledger.release(ANSWERS, all / 3);
                    }
                  }
                }))
            .toArray(CompletableFuture[]::new);
    CompletableFuture.allOf(takers).join();
    assertThat(ledger.used(ANSWERS)).isZero();
    assertThat(ledger.peak(ANSWERS)).isPositive().isLessThanOrEqualTo(all);
  }
}
