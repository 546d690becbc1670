package io.coxswain.server.statemachine.lease;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.coxswain.api.error.WireError;
import io.coxswain.server.base.fault.RequestFailed;
import io.coxswain.server.base.lane.Mailbox;
import io.coxswain.server.statemachine.lease.LeaseReads.TimeToLive;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

public class LessorTest extends LessorFixture {

  @Test
  void aLeaseThatNobodyRenewsIsRevokedWhenItsTimeIsUp() {
    lead(5);
    grant(1, 10);
    pass(9);
    assertThat(member.revocations).isEmpty();

    pass(1);
    assertThat(member.revocations).containsExactly("term 5: [1]");
  }

  @Test
  void whatExpiresTogetherIsProposedTogether() {
    lead(5);
    grant(1, 10);
    grant(2, 10);
    grant(3, 11);
    pass(10);
    assertThat(member.revocations).containsExactly("term 5: [1, 2]");
  }

  @Test
  public void aRenewalIsAnsweredAfterARoundAndCountsFromWhenItWasAsked() {
    lead(5);
    grant(1, 10);
    pass(8);
    CompletableFuture<Long> renewal = lessor.renew(1);
    pass(3); // past the old deadline, and the round still runs
    assertThat(renewal).as("a renewal before leadership is confirmed").isNotDone();
    assertThat(member.revocations).isEmpty();

    member.confirm();
    settle();
    assertThat(renewal).isCompletedWithValue(10L);
    pass(6);
    assertThat(member.revocations).isEmpty();
    pass(1);
    assertThat(member.revocations).containsExactly("term 5: [1]");
  }

  /// The lane's thread may run while the one that ended the round has not returned yet.
  @Test
  void theEndOfARoundIsNoticedHoweverFastTheLaneIs() {
    Lessor fast = new Lessor(new RunningMailbox(), book, member, clock, () -> RETRY, false, pacing);
    crank.run(fast);
    crank.offer(new Lessor.Event.Elected(5));
    CompletableFuture<Long> renewal = fast.renew(1);
    settle();
    member.confirm();
    assertThat(renewal).isCompletedWithValue(0L);
  }

  @Test
  void questionsThatWaitShareARoundButNeverJoinOneThatRunsAlready() {
    lead(5);
    grant(1, 10);
    CompletableFuture<Long> first = lessor.renew(1);
    settle();
    CompletableFuture<Long> second = lessor.renew(1);
    CompletableFuture<Long> third = lessor.renew(1);
    settle();
    assertThat(member.rounds).as("the second round does not wait for the first").hasSize(2);

    member.rounds.getFirst().complete(null);
    settle();
    assertThat(first).isDone();
    assertThat(second).isNotDone();
    assertThat(member.rounds).hasSize(2);

    member.confirm();
    settle();
    assertThat(second).isCompletedWithValue(10L);
    assertThat(third).isCompletedWithValue(10L);
  }

  /// The earlier round may be clearing a checkpoint of the same lease.
  @Test
  void aRoundEndsAfterEarlierRoundsAndFailsWithThem() {
    lead(5);
    grant(1, 10);
    var _ = lessor.renew(1);
    settle();
    CompletableFuture<Long> second = lessor.renew(1);
    settle();
    member.confirm();
    settle();
    assertThat(second).isNotDone();

    member.rounds.getFirst().completeExceptionally(new RequestFailed(WireError.TIMEOUT));
    settle();
    assertThat(failure(second)).isEqualTo(WireError.TIMEOUT);
  }

  @Test
  void aLeaderThatCannotProveItAnswersNoRenewal() {
    lead(5);
    grant(1, 10);
    CompletableFuture<Long> renewal = lessor.renew(1);
    settle();
    member.rounds.getFirst().completeExceptionally(new RequestFailed(WireError.LEADER_CHANGED));
    settle();
    assertThat(failure(renewal)).isEqualTo(WireError.LEADER_CHANGED);
  }

  @Test
  void unknownLeasesAreAnsweredNothingLeft() {
    lead(5);
    CompletableFuture<Long> renewal = lessor.renew(9);
    CompletableFuture<Optional<TimeToLive>> inspection = lessor.timeToLive(9);
    settle();
    member.confirm();
    settle();
    assertThat(renewal).isCompletedWithValue(0L);
    assertThat(inspection).isCompletedWithValue(Optional.empty());
  }

  @Test
  void aLeaseThatWasGrantedWhileTheRoundRanIsFound() {
    lead(5);
    CompletableFuture<Long> renewal = lessor.renew(1);
    settle();
    grant(1, 10);
    member.confirm();
    settle();
    assertThat(renewal).isCompletedWithValue(10L);
  }

  @Test
  void onlyRequestsThatAnUnappliedEntryMayAffectWaitForTheApplier() {
    lead(5);
    grant(1, 10);
    grant(2, 10);
    member.applied = new CompletableFuture<>();
    member.unappliedRevocations.add(2L);
    CompletableFuture<Long> revoked = lessor.renew(2);
    CompletableFuture<Long> granted = lessor.renew(3);
    CompletableFuture<Optional<TimeToLive>> inspection = lessor.timeToLive(2);
    CompletableFuture<Long> unaffected = lessor.renew(1);
    settle();
    member.confirm();
    settle();
    assertThat(unaffected).isCompletedWithValue(10L);
    assertThat(List.of(revoked, granted, inspection)).noneMatch(CompletableFuture::isDone);

    revoke(2);
    grant(3, 30);
    member.applied.complete(null);
    settle();
    assertThat(revoked).isCompletedWithValue(0L);
    assertThat(granted).isCompletedWithValue(30L);
    assertThat(inspection).isCompletedWithValue(Optional.empty());
  }

  @Test
  void beforeItsFirstEntryIsAppliedALeaderRenewsButDoesNotExpireOrReportDeadlines() {
    grant(1, 10);
    elect(5);
    CompletableFuture<Long> renewal = lessor.renew(1);
    CompletableFuture<Optional<TimeToLive>> inspection = lessor.timeToLive(1);
    settle();
    member.confirm();
    pass(100);
    assertThat(renewal).isCompletedWithValue(10L);
    assertThat(inspection).isNotDone();
    assertThat(member.revocations).isEmpty();

    lead(5);
    member.confirm();
    settle();
    assertThat(inspection).isCompletedWithValue(Optional.of(new TimeToLive(11, 10)));
  }

  @Test
  public void aRenewalThatComesTooLateIsAnsweredWhenTheLeaseIsGone() {
    lead(5);
    grant(1, 10);
    pass(10);
    CompletableFuture<Long> renewal = lessor.renew(1);
    settle();
    member.confirm();
    settle();
    assertThat(renewal).as("a renewal during the revocation").isNotDone();

    revoke(1);
    assertThat(renewal).isCompletedWithValue(0L);
  }

  @Test
  void aRevocationThatGotLostIsProposedAgain() {
    lead(5);
    grant(1, 10);
    pass(10);
    pass(3);
    assertThat(member.revocations).containsExactly("term 5: [1]", "term 5: [1]");
    revoke(1);
    pass(100);
    assertThat(member.revocations).hasSize(2);
  }

  @Test
  void aWaveOfExpiriesIsBounded() {
    lead(5);
    LongStream.rangeClosed(1, Expiry.IN_FLIGHT_MAX + 500).forEach(id -> grant(id, 10));
    pass(10);
    assertThat(member.revoked).hasSize(Expiry.IN_FLIGHT_MAX);

    List.copyOf(member.revoked).forEach(this::revoke);
    assertThat(member.revoked).hasSize(Expiry.IN_FLIGHT_MAX + 500).doesNotHaveDuplicates();
  }

  @Test
  void keysThatGoWithTheirLeasesWeighAsMuch() {
    lead(5);
    for (long id = 1; id <= 3; id++) {
      grant(id, 10);
      for (int key = 0; key < Expiry.IN_FLIGHT_MAX; key++) {
        book.moveKey(batch, ByteString.copyFromUtf8("%d %d".formatted(id, key)), 0, id);
      }
    }
    pass(10);
    assertThat(member.revoked).containsExactly(1L);
    revoke(1);
    assertThat(member.revoked).containsExactly(1L, 2L);
    pass(3); // it got lost
    assertThat(member.revoked).containsExactly(1L, 2L, 2L);
    revoke(2);
    assertThat(member.revoked).containsExactly(1L, 2L, 2L, 3L);
  }

  @Test
  void aNewLeaderGivesEverybodyTheWholeTimeAndAnElectionTimeout() {
    grant(1, 10);
    pass(1000); // on a follower nothing expires
    assertThat(member.revocations).isEmpty();

    lead(6);
    pass(10);
    assertThat(member.revocations).isEmpty();
    pass(ELECTION_SECONDS);
    assertThat(member.revocations).containsExactly("term 6: [1]");
  }

  @Test
  void aDeposedLeaderFailsWhatWaitsAndRevokesNothing() {
    lead(5);
    grant(1, 10);
    CompletableFuture<Long> renewal = lessor.renew(1);
    settle();
    crank.offer(new Lessor.Event.LeadershipEnded());
    pass(1000);
    assertThat(failure(renewal)).isEqualTo(WireError.NOT_LEADER);
    assertThat(failure(lessor.renew(1))).isNull();
    settle();
    assertThat(member.revocations).isEmpty();
    member.confirm(); // the old round ends at last: nobody cares
    settle();
  }

  @Test
  void timeToLiveAndList() {
    lead(5);
    grant(1, 100);
    grant(2, 10);
    pass(3);
    CompletableFuture<Optional<TimeToLive>> left = lessor.timeToLive(1);
    settle();
    member.confirm();
    settle();
    assertThat(left).isCompletedWithValue(Optional.of(new TimeToLive(97, 100)));
    assertThat(lessor.leaseIds()).containsExactly(2L, 1L);
  }

  @Test
  void anIdThatIsGrantedAgainIsAnotherLease() {
    lead(5);
    grant(1, 10);
    pass(10);
    revoke(1);
    grant(1, 5);
    pass(4);
    assertThat(member.revocations).hasSize(1);
    pass(1);
    assertThat(member.revocations).hasSize(2);
  }

  @Test
  void theLongestTtlNeverEnds() {
    lead(5);
    grant(1, 9_000_000_000L);
    pass(1_000_000_000L);
    assertThat(member.revocations).isEmpty();
  }

  /// A lane that looks at once when it is told to.
  private final class RunningMailbox implements Mailbox<Lessor.Event> {
    @Override
    public boolean offer(Lessor.Event event) {
      boolean taken = crank.offer(event);
      if (event instanceof Lessor.Event.LessorWakeup) {
        crank.turn();
      }
      return taken;
    }

    @Override
    public boolean offerUrgent(Lessor.Event event) {
      return crank.offerUrgent(event);
    }

    @Override
    public int size() {
      return crank.size();
    }
  }
}
