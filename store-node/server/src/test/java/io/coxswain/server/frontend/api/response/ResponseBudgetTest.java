package io.coxswain.server.frontend.api.response;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.api.error.WireError;
import io.coxswain.server.base.fault.RequestFailed;
import io.coxswain.server.base.world.FakeClock;
import io.coxswain.server.limits.memory.Holder;
import io.coxswain.server.limits.memory.Ledger;
import io.coxswain.server.limits.memory.MemoryPlan;
import io.coxswain.server.limits.memory.Share;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/// Who gets memory for an answer, when, and who loses it.
class ResponseBudgetTest {
  private final Ledger ledger = new Ledger(MemoryPlan.DEFAULT);
  private final FakeClock clock = new FakeClock();
  private final ResponseBudget budget = new ResponseBudget(ledger, clock);
  private final ResponseBudget.Queue large = budget.largeResponseQueue();
  private final AtomicInteger resets = new AtomicInteger();
  private int clients;

  @Test
  void thoseWhoDoNotFitWaitInTurn() {
    ResponseBudget.Grant first = take(large.bytesMax()).join();
    CompletableFuture<ResponseBudget.Grant> second = take(large.bytesMax());
    CompletableFuture<ResponseBudget.Grant> third = take(1);
    assertThat(third).as("small enough, but not its turn").isNotDone();

    first.release();
    assertThat(second).isCompleted();
    assertThat(third).isNotDone();
    second.join().release();
    third.join().release();
    third.join().release(); // twice is fine
    assertThat(ledger.used(Share.ANSWERS)).isZero();
    assertThat(ledger.peak(Share.ANSWERS)).isEqualTo(large.bytesMax());
  }

  @Test
  void smallAnswersDoNotWaitForLargeOnes() {
    take(large.bytesMax()).join();
    assertThat(budget.smallResponseQueue().mustWait(newClient())).isFalse();
    assertThat(budget.smallResponseQueue().reserve(newClient(), 1, false, () -> {})).isCompleted();
  }

  @Test
  void whoHasWaitedForTenSecondsIsToldToComeBackLater() {
    take(large.bytesMax()).join();
    CompletableFuture<ResponseBudget.Grant> waiting = take(1);
    CompletableFuture<ResponseBudget.Grant> begun =
        large.reserve(newClient(), 1, true, resets::incrementAndGet);
    pass(Duration.ofSeconds(9));
    assertThat(waiting).isNotDone();

    pass(Duration.ofSeconds(1));
    assertThat(waiting)
        .failsWithin(Duration.ZERO)
        .withThrowableThat()
        .havingCause()
        .isInstanceOfSatisfying(
            RequestFailed.class,
            refused -> assertThat(refused.error()).isEqualTo(WireError.TOO_MANY_REQUESTS));
    assertThat(begun).as("an answer that has begun").isNotDone();
  }

  @Test
  void whoTakesNothingForHalfAMinuteLosesTheAnswer() {
    ResponseBudget.Grant unread = take(large.bytesMax()).join();
    pass(Duration.ofSeconds(29));
    assertThat(resets).hasValue(0);

    pass(Duration.ofSeconds(1));
    assertThat(resets).hasValue(1);
    unread.release();
    assertThat(take(large.bytesMax())).isCompleted();
  }

  @Test
  void whoReadsNothingLosesTheAnswerSoonerIfOthersWait() {
    long piece = large.bytesMax() / 10;
    Map<String, ResponseBudget.Grant> unread = new TreeMap<>();
    for (int i = 0; i < 10; i++) {
      takeToLose("unread " + i, piece, unread);
    }
    CompletableFuture<ResponseBudget.Grant> reader = take(piece);
    for (int i = 0; i < 6; i++) {
      assertThat(reader).isNotDone();
      pass(Duration.ofMillis(900));
      Objects.requireNonNull(unread.get("unread 0"))
          .recordProgress(1); // its client has taken something
    }
    assertThat(reader).as("one of them makes room for one").isCompleted();
    assertThat(unread).hasSize(9).containsKey("unread 0");
    pass(Duration.ofSeconds(20));
    assertThat(unread).as("nobody waits any more").hasSize(9);
  }

  @Test
  void aClientWhosePacketsWereLostKeepsItsAnswerForSomeSeconds() {
    ResponseBudget.Grant piece = take(ResponseBudget.SMALL_BYTES_MAX).join();
    CompletableFuture<ResponseBudget.Grant> waiting = take(large.bytesMax());
    pass(Duration.ofMillis(3900));
    assertThat(resets).hasValue(0);
    pass(Duration.ofMillis(100));
    assertThat(resets).hasValue(1);
    piece.release();
    assertThat(waiting).as("who waits is still there").isCompleted();
  }

  @Test
  void aReaderGetsItsTurnAmongAnyNumberOfThoseWhoReadNothing() {
    long piece = large.bytesMax() / 10;
    Map<String, ResponseBudget.Grant> unread = new TreeMap<>();
    for (int i = 0; i < 500; i++) {
      takeToLose("unread " + i, piece, unread);
    }
    CompletableFuture<ResponseBudget.Grant> reader = take(piece);
    for (int i = 0; i < 20 && !reader.isDone(); i++) {
      pass(Duration.ofMillis(250));
    }
    assertThat(reader).isCompleted();
  }

  /// Its client can't read it yet.
  @Test
  void anAnswerThatIsBeingMadeIsNotTakenBack() {
    take(large.bytesMax()).join().suspendStallTimeout();
    CompletableFuture<ResponseBudget.Grant> waiting = take(1);
    pass(Duration.ofSeconds(40));
    assertThat(resets).hasValue(0);
    assertThat(waiting).isCompletedExceptionally();
  }

  @Test
  void aUserWithManyResponsesLeavesRoomForOthers() {
    Holder flood = Holder.user("flood");
    for (int i = 0; i < 500; i++) {
      var _ = take(flood, ResponseBudget.SMALL_BYTES_MAX);
    }

    assertThat(large.mustWait(flood)).isTrue();
    assertThat(large.mustWait(Holder.user("quiet"))).isFalse();
    assertThat(take(Holder.user("quiet"), 2 << 20)).isCompleted();
  }

  @Test
  void theLargestHolderLosesASlowResponseBeforeAnotherIsRejected() {
    ResponseBudget.Grant slow = take(Holder.user("slow"), large.bytesMax()).join();
    CompletableFuture<ResponseBudget.Grant> quiet = take(Holder.user("quiet"), 1);

    for (int second = 0; second < 6; second++) {
      slow.recordProgress(1);
      pass(Duration.ofSeconds(1));
    }

    assertThat(resets).hasValue(1);
    slow.release();
    assertThat(quiet).isCompleted();
  }

  /// Takes bytes for a client that reads nothing, and gives them back when it loses them.
  private void takeToLose(String name, long bytes, Map<String, ResponseBudget.Grant> unread) {
    var _ =
        large
            .reserve(
                newClient(),
                bytes,
                false,
                () -> {
                  ResponseBudget.Grant lost = unread.remove(name);
                  if (lost != null) {
                    lost.release();
                  }
                })
            .thenAccept(grant -> unread.put(name, grant));
  }

  private CompletableFuture<ResponseBudget.Grant> take(long bytes) {
    return take(newClient(), bytes);
  }

  private CompletableFuture<ResponseBudget.Grant> take(Holder holder, long bytes) {
    return large.reserve(holder, bytes, false, resets::incrementAndGet);
  }

  private Holder newClient() {
    return Holder.connection(++clients);
  }

  private void pass(Duration time) {
    clock.advanceNanos(time.toNanos());
    budget.tick();
  }
}
