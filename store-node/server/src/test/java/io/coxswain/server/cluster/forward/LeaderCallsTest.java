package io.coxswain.server.cluster.forward;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.api.error.WireError;
import io.coxswain.server.base.fault.RequestFailed;
import io.coxswain.server.statemachine.contract.LeaderFeed;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class LeaderCallsTest {
  private final LeaderFeed leaders = new LeaderFeed();
  private CompletableFuture<Void> read = CompletableFuture.completedFuture(null);
  private final LeaderCalls calls = new LeaderCalls(leaders, () -> read);
  private final List<Long> targets = new ArrayList<>();
  private final List<CompletableFuture<String>> responses = new ArrayList<>();

  private CompletableFuture<String> callLeader(long leader) {
    elect(leader);
    return calls.call(target -> {
      targets.add(target);
      responses.add(new CompletableFuture<>());
      return responses.getLast();
    });
  }

  private void elect(long leader) {
    leaders.publish(new LeaderFeed.PublishedLeader(leader, leaders.latest().term() + 1));
  }

  @Test
  void aWaitingRequestGoesToTheNextLeaderAndIgnoresTheOldOnesFailure() {
    var result = callLeader(1);
    elect(0);
    elect(2);
    responses.getFirst().completeExceptionally(new RequestFailed(WireError.NO_LEADER));
    responses.getLast().complete("renewed");
    elect(3);

    assertThat(result).isCompletedWithValue("renewed");
    assertThat(targets).containsExactly(1L, 2L);
  }

  @Test
  void aNewLeaderThatIsNotReadyGetsThreeAttempts() {
    var result = callLeader(1);
    elect(2);
    for (int i = 0; i < 3; i++) {
      assertThat(result).isNotDone();
      responses.getLast().completeExceptionally(new RequestFailed(WireError.NOT_LEADER));
    }
    assertThat(result).isCompletedExceptionally();
  }

  @Test
  void withoutALeaderARequestFailsAtOnce() {
    assertThat(callLeader(0).exceptionNow()).hasMessage(WireError.NO_LEADER.text());
    elect(1);
    assertThat(targets).isEmpty();
  }

  @Test
  void aRequestStillTimesOutOnAMemberThatCannotRead() {
    read = new CompletableFuture<>();
    var result = callLeader(1);
    elect(2);
    responses.getFirst().completeExceptionally(new RequestFailed(WireError.NO_LEADER));
    assertThat(result).isCompletedExceptionally();
  }
}
