package io.coxswain.server.statemachine.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.api.error.WireError;
import io.coxswain.api.etcd.LeaseCheckpoint;
import io.coxswain.server.base.fault.RequestFailed;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class CheckpointsTest extends LessorFixture {

  @Test
  void theNextLeaderGoesByTheLastCheckpoint() {
    lead(5);
    grant(1, 3600);
    grant(2, 59);
    pass(30);
    assertThat(member.checkpoints).isEmpty();
    pass(30);
    assertThat(applyCheckpoints()).containsExactly("1: 3540");

    lead(6);
    pass(3540);
    assertThat(member.revoked).doesNotContain(1L);
    pass(ELECTION_SECONDS);
    assertThat(member.revoked).contains(1L);
  }

  @Test
  void aRenewalIsAnsweredWhenACheckpointOnItsWayIsCleared() {
    lead(5);
    grant(1, 3600);
    pass(60);
    CompletableFuture<Long> failing = lessor.renew(1);
    settle();
    member.applied.completeExceptionally(new RequestFailed(WireError.TIMEOUT));
    settle();
    assertThat(failure(failing)).isEqualTo(WireError.TIMEOUT);

    CompletableFuture<Long> renewal = lessor.renew(1);
    settle();
    assertThat(member.rounds).isEmpty();
    assertThat(applyCheckpoints()).containsExactly("1: 3540", "1: 0", "1: 0");
    member.confirm();
    settle();
    assertThat(renewal).isCompletedWithValue(3600L);

    var _ = lessor.renew(1);
    settle();
    assertThat(member.checkpoints).isEmpty();
  }

  @Test
  void aLeaderWithoutTheGateGivesTheWholeTimeAndStillClears() {
    grant(1, 3600);
    book.checkpoint(batch, 1, 5);
    Lessor without = new Lessor(crank, book, member, clock, () -> RETRY, false, pacing);
    crank.run(without);
    lead(5);
    pass(3000);
    var _ = without.renew(1);
    settle();
    assertThat(member.revoked).isEmpty();
    assertThat(applyCheckpoints()).containsExactly("1: 0");
  }

  @Test
  void aCheckpointThatMeetsALaterLeaseOfItsIdIsTakenBack() {
    lead(5);
    grant(1, 100);
    pass(60);
    revoke(1);
    grant(1, 3600);
    assertThat(applyCheckpoints()).containsExactly("1: 40");
    pass(30);
    assertThat(applyCheckpoints()).containsExactly("1: 0");
  }

  @Test
  void afterShortTermsALeaderWithoutTheGateWritesCheckpointsUntilItHasLasted() {
    crank.run(new Lessor(crank, book, member, clock, () -> RETRY, false, pacing));
    lead(5, 10_000_000_000L);
    grant(1, 3600);
    grant(2, 4);
    pass(1);
    assertThat(applyCheckpoints()).containsExactly("1: 3599");

    pass(100);
    applyCheckpoints();
    pass(1000);
    assertThat(member.checkpoints).isEmpty();
  }

  @Test
  void withoutTheGateACheckpointOfAnEarlierLeaseOfItsIdTakesNoTimeAway() {
    crank.run(new Lessor(crank, book, member, clock, () -> RETRY, false, pacing));
    lead(5, 10_000_000_000L);
    grant(1, 10);
    pass(1);
    revoke(1);
    grant(1, 3600);
    assertThat(applyCheckpoints()).containsExactly("1: 9");

    lead(6);
    pass(3599);
    assertThat(member.revoked).isEmpty();
  }

  /// Those that were proposed, as text.
  private List<String> applyCheckpoints() {
    List<LeaseCheckpoint> proposed = List.copyOf(member.checkpoints);
    member.checkpoints.clear();
    proposed.forEach(one -> book.checkpoint(batch, one.getID(), one.getRemainingTTL()));
    book.notifyListener();
    member.applied.complete(null);
    settle();
    return proposed.stream().map(one -> one.getID() + ": " + one.getRemainingTTL()).toList();
  }
}
