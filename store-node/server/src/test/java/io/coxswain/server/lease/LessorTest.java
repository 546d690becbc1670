package io.coxswain.server.lease;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.coxswain.api.error.WireError;
import io.coxswain.api.etcd.LeaseCheckpoint;
import io.coxswain.server.contract.RequestFailed;
import io.coxswain.server.lane.Crank;
import io.coxswain.server.lane.Mailbox;
import io.coxswain.server.lease.LeaseReads.TimeToLive;
import io.coxswain.server.memory.MemoryPlan;
import io.coxswain.server.world.FakeClock;
import io.coxswain.server.world.StateStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/// A leader's lessor, its clock, and a log that applies what the test lets it apply.
class LessorTest {
  private static final long ELECTION_SECONDS = 1;
  private static final Duration RETRY = Duration.ofSeconds(3);

  private final FakeClock clock = new FakeClock();
  private final Crank<Lessor.Event> crank = new Crank<>(clock, 100_000);
  private final FakeMember member = new FakeMember();
  private final LeaseStore book =
      new LeaseStore(() -> crank.offer(new Lessor.Event.Look()), MemoryPlan.DEFAULT);
  private final Lessor lessor = new Lessor(crank, book, member, clock, () -> RETRY, true);
  private final StateStore.Batch batch = new DiscardedBatch();

  LessorTest() {
    crank.run(lessor);
  }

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
  void aRenewalIsAnsweredAfterARoundAndCountsFromWhenItWasAsked() {
    lead(5);
    grant(1, 10);
    pass(8);
    CompletableFuture<Long> renewal = lessor.renew(1);
    pass(3); // past the old deadline, and the round still runs
    assertThat(renewal).isNotDone();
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
    Lessor fast = new Lessor(new RunningMailbox(), book, member, clock, () -> RETRY, false);
    crank.run(fast);
    crank.offer(new Lessor.Event.Led(5, 0, Long.MAX_VALUE));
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
    CompletableFuture<Optional<TimeToLive>> inspection = lessor.inspect(9);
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
  void aRenewalThatComesTooLateIsAnsweredWhenTheLeaseIsGone() {
    lead(5);
    grant(1, 10);
    pass(10);
    CompletableFuture<Long> renewal = lessor.renew(1);
    settle();
    member.confirm();
    settle();
    assertThat(renewal).isNotDone();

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
        book.move(batch, ByteString.copyFromUtf8("%d %d".formatted(id, key)), 0, id);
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
    crank.offer(new Lessor.Event.Deposed());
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
    CompletableFuture<Optional<TimeToLive>> left = lessor.inspect(1);
    settle();
    member.confirm();
    settle();
    assertThat(left).isCompletedWithValue(Optional.of(new TimeToLive(97, 100)));
    assertThat(lessor.list()).containsExactly(2L, 1L);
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
    Lessor without = new Lessor(crank, book, member, clock, () -> RETRY, false);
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
    crank.run(new Lessor(crank, book, member, clock, () -> RETRY, false));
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
    crank.run(new Lessor(crank, book, member, clock, () -> RETRY, false));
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
    book.announce();
    member.applied.complete(null);
    settle();
    return proposed.stream().map(one -> one.getID() + ": " + one.getRemainingTTL()).toList();
  }

  private void lead(long term) {
    lead(term, Long.MAX_VALUE);
  }

  private void lead(long term, long recentTermNanos) {
    crank.offer(new Lessor.Event.Led(term, ELECTION_SECONDS * 1_000_000_000L, recentTermNanos));
    settle();
  }

  private void grant(long id, long ttlSeconds) {
    book.grant(batch, id, ttlSeconds);
    book.announce();
    settle();
  }

  private void revoke(long id) {
    book.revoke(batch, id);
    book.announce();
    settle();
  }

  private void pass(long seconds) {
    clock.advanceSeconds(seconds);
    settle();
  }

  private void settle() {
    crank.untilIdle();
  }

  private static @Nullable WireError failure(CompletableFuture<?> future) {
    if (!future.isCompletedExceptionally()) {
      return null;
    }
    return ((RequestFailed) future.exceptionNow()).error();
  }

  /// A lane that looks at once when it is told to.
  private final class RunningMailbox implements Mailbox<Lessor.Event> {
    @Override
    public boolean offer(Lessor.Event event) {
      boolean taken = crank.offer(event);
      if (event instanceof Lessor.Event.Look) {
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

  /// The member around the lessor.
  private static final class FakeMember implements LeaseAuthority {
    private final List<CompletableFuture<Void>> rounds = new ArrayList<>();
    private final List<String> revocations = new ArrayList<>();
    private final List<Long> revoked = new ArrayList<>();
    private final List<LeaseCheckpoint> checkpoints = new ArrayList<>();
    private CompletableFuture<Void> applied = new CompletableFuture<>();

    @Override
    public CompletableFuture<Void> confirmLead() {
      CompletableFuture<Void> round = new CompletableFuture<>();
      rounds.add(round);
      return round;
    }

    @Override
    public void proposeRevocations(long term, List<Long> leaseIds) {
      revocations.add("term " + term + ": " + leaseIds);
      revoked.addAll(leaseIds);
    }

    @Override
    public void proposeCheckpoints(long term, List<LeaseCheckpoint> proposed) {
      checkpoints.addAll(proposed);
    }

    @Override
    public CompletableFuture<Void> applyCheckpoints(List<LeaseCheckpoint> proposed) {
      checkpoints.addAll(proposed);
      applied = new CompletableFuture<>();
      return applied;
    }

    void confirm() {
      rounds.getLast().complete(null);
    }
  }

  /// The lessor never looks at what is stored.
  private static final class DiscardedBatch implements StateStore.Batch {
    @Override
    public void put(StateStore.Family family, byte[] key, byte[] value) {}

    @Override
    public void delete(StateStore.Family family, byte[] key) {}

    @Override
    public void deleteRange(StateStore.Family family, byte[] from, byte[] to) {}

    @Override
    public void close() {}
  }
}
