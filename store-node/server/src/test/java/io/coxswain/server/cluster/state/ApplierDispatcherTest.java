package io.coxswain.server.cluster.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.server.base.lane.Crank;
import io.coxswain.server.base.platform.SystemClock;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class ApplierDispatcherTest {
  private static final long APPLIED = 7;

  private final Crank<ApplierEvent> applier = new Crank<>(new SystemClock(), 10);
  private final ApplierDispatcher door = new ApplierDispatcher(applier, () -> APPLIED);

  @Test
  void readsOfWhatIsAppliedAreLetGoAtOnce() {
    CompletableFuture<Void> reader = new CompletableFuture<>();
    assertThat(door.offer(new ApplierEvent.Serve(APPLIED, List.of(reader)))).isTrue();
    assertThat(reader).isCompleted();
    assertThat(applier.size()).isZero();
  }

  @Test
  void readsOfWhatIsNotAppliedWaitForTheApplier() {
    CompletableFuture<Void> reader = new CompletableFuture<>();
    assertThat(door.offer(new ApplierEvent.Serve(APPLIED + 1, List.of(reader)))).isTrue();
    assertThat(reader).isNotDone();
    assertThat(applier.size()).isEqualTo(1);
  }
}
