package io.coxswain.server.statemachine.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.api.error.WireError;
import io.coxswain.api.etcd.LeaseCheckpoint;
import io.coxswain.server.base.fault.RequestFailed;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

public class CheckpointsTest extends LessorFixture {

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
    member.rounds.getLast().completeExceptionally(new RequestFailed(WireError.TIMEOUT));
    settle();
    assertThat(failure(failing)).isEqualTo(WireError.TIMEOUT);

    CompletableFuture<Long> renewal = lessor.renew(1);
    settle();
    assertThat(renewal).isNotDone();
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

  @Test
  public void aNewLeaderClearsACheckpointThatItMayNotHaveApplied() {
    grant(1, 100);
    elect(5);
    CompletableFuture<Long> renewal = lessor.renew(1);
    settle();
    member.confirm();
    book.checkpoint(batch, 1, 5);
    lead(5);
    pass(50);

    assertThat(renewal).isCompletedWithValue(100L);
    assertThat(member.revoked).isEmpty();
    assertThat(applyCheckpoints()).as("the proposed checkpoints").containsExactly("1: 0");
  }

  @Test
  void afterShortTermsALeaderWritesAFirstCheckpointAtOnce() {
    grant(1, 10);
    pass(2);
    long now = clock.nanoTime();
    lead(5, new RecentTerms(SECOND, now - 2 * SECOND, now - SECOND));
    assertThat(applyCheckpoints()).containsExactly("1: 10");

    pass(3);
    assertThat(member.checkpoints).isEmpty();
  }

  /// Of 20 s since the checkpoint, only the 6 s of the short terms count.
  @Test
  void aNewLeaderSubtractsTheShortTermsSinceACheckpoint() {
    grant(1, 100);
    book.checkpoint(batch, 1, 10);
    book.notifyListener();
    settle();
    pass(20);
    grant(2, 100);
    book.checkpoint(batch, 2, 10);
    long now = clock.nanoTime();
    lead(5, new RecentTerms(SECOND, now - 7 * SECOND, now - SECOND));

    pass(4);
    assertThat(member.revoked).isEmpty();
    pass(ELECTION_SECONDS);
    assertThat(member.revoked).containsExactly(1L);
    revoke(1);
    pass(5);
    assertThat(member.revoked).containsExactly(1L);
    pass(1);
    assertThat(member.revoked).containsExactly(1L, 2L);
  }

  /// Those that were proposed, as text.
  private List<String> applyCheckpoints() {
    List<LeaseCheckpoint> proposed = List.copyOf(member.checkpoints);
    member.checkpoints.clear();
    proposed.forEach(one -> book.checkpoint(batch, one.getID(), one.getRemainingTTL()));
    book.notifyListener();
    settle();
    return proposed.stream().map(one -> one.getID() + ": " + one.getRemainingTTL()).toList();
  }
}
