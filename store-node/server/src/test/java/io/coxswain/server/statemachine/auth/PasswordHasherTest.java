package io.coxswain.server.statemachine.auth;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.api.error.WireError;
import io.coxswain.server.limits.memory.CallOrigin;
import io.coxswain.server.limits.memory.Holder;
import io.coxswain.server.limits.pacing.FakePacing;
import io.grpc.Context;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.bouncycastle.crypto.generators.OpenBSDBCrypt;
import org.junit.jupiter.api.Test;

class PasswordHasherTest {
  private static final String HASH =
      OpenBSDBCrypt.generate("2a", "right".getBytes(UTF_8), new byte[16], 4);

  private final Queue<Runnable> tasks = new ArrayDeque<>();
  private final FakePacing pacing = new FakePacing();
  private final PasswordHasher hasher = new PasswordHasher(tasks::add, () -> 1, 4, pacing);

  @Test
  void aFullQueueRejectsItsLargestConnectionAndTheOthersGetTheNextTurn() {
    var flood = logIns(HashQueue.WAITING_MAX, 1, "wrong");
    var quiet = logIn("host", 2, "right");
    assertThat(flood).noneMatch(CompletableFuture::isDone);

    hasher.tick();
    run(2);

    assertThat(quiet).isCompletedWithValue(true);
    assertThat(flood.getFirst()).isCompletedWithValue(false);
    assertThat(flood.getLast().exceptionNow()).hasMessage(WireError.TOO_MANY_REQUESTS.text());
    assertThat(flood).filteredOn(CompletableFuture::isDone).hasSize(2);
  }

  @Test
  void moreConnectionsGiveAnAddressNoMoreTurns() {
    for (int connection = 1; connection <= HashQueue.WAITING_MAX; connection++) {
      var _ = logIn("noisy", connection, "wrong");
    }
    var quiet = logIn("quiet", 0, "right");

    run(2);

    assertThat(quiet).isCompletedWithValue(true);
  }

  @Test
  void cancelledLoginsTakeNeitherPlacesNorTurns() throws Exception {
    Context.CancellableContext calls = Context.ROOT.withCancellation();
    var cancelled = calls.call(() -> logIns(HashQueue.WAITING_MAX, 1, "wrong"));
    calls.close();
    var next = logIn("host", 1, "right");

    run(1);

    assertThat(cancelled).allMatch(CompletableFuture::isCancelled);
    assertThat(next).isCompletedWithValue(true);
  }

  @Test
  void aFullQueueDoesNotTellARightGuessFromAWrongOne() {
    var _ = logIn("host", 1, "right");
    run(1);
    assertThat(logIn("host", 2, "right")).as("a cached password").isCompletedWithValue(true);
    var _ = logIns(HashQueue.WAITING_MAX, 3, "wrong");

    var guesses = List.of(logIn("host", 3, "wrong"), logIn("host", 3, "right"));

    assertThat(guesses).noneMatch(CompletableFuture::isDone);
    hasher.tick();
    assertThat(guesses).allMatch(CompletableFuture::isCompletedExceptionally);
  }

  @Test
  void aBurstWithOnePasswordWaitsForOneOtherHash() {
    var burst = logIns(100, 1, "right");
    var flood = logIns(100, 2, "wrong");

    run(101);

    assertThat(burst).allMatch(login -> login.getNow(false));
    assertThat(flood).filteredOn(CompletableFuture::isDone).hasSize(1);
  }

  @Test
  void aMalformedHashFailsOnlyItsOwnLogin() {
    var broken =
        hasher.matches(new PasswordCall(CallOrigin.INTERNAL, Context.ROOT), "right", "$2a");
    var next = logIn("host", 1, "right");

    run(2);

    assertThat(broken).isCompletedExceptionally();
    assertThat(next).isCompletedWithValue(true);
  }

  @Test
  void onlyAConnectionThatSentAWrongPasswordIsPaced() {
    pacing.allow(Holder.ANONYMOUS, 0);
    PasswordCall noisy =
        new PasswordCall(
            new CallOrigin(Holder.connection(1), "host:1", Holder.ANONYMOUS), Context.ROOT);
    var _ = hasher.matches(noisy, "wrong", HASH);
    var second = hasher.matches(noisy, "wrong", HASH);
    run(2);
    var quiet = logIn("host", 2, "right");
    run(2);
    assertThat(quiet).isCompletedWithValue(true);
    assertThat(second).isNotDone();
    assertThat(tasks).isEmpty();

    pacing.stop();
    hasher.tick();
    run(1);

    assertThat(second).isCompletedWithValue(false);
  }

  private List<CompletableFuture<Boolean>> logIns(int count, int connection, String password) {
    return IntStream.range(0, count).mapToObj(_ -> logIn("host", connection, password)).toList();
  }

  private CompletableFuture<Boolean> logIn(String address, int connection, String password) {
    CallOrigin origin =
        new CallOrigin(Holder.connection(connection), address + ":" + connection, Holder.ANONYMOUS);
    return hasher.matches(new PasswordCall(origin, Context.current()), password, HASH);
  }

  private void run(int count) {
    for (int i = 0; i < count; i++) {
      assertThat(tasks).hasSize(1);
      tasks.remove().run();
    }
  }
}
