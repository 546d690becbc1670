package io.coxswain.server.statemachine.lease;

import io.coxswain.api.error.WireError;
import io.coxswain.api.etcd.LeaseCheckpoint;
import io.coxswain.server.base.fault.RequestFailed;
import io.coxswain.server.base.lane.Crank;
import io.coxswain.server.base.world.FakeClock;
import io.coxswain.server.base.world.StateStore;
import io.coxswain.server.limits.memory.MemoryPlan;
import io.coxswain.server.limits.pacing.FakePacing;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// A leader's lessor, its clock, and a log that applies what the test lets it apply.
abstract class LessorFixture {
  static final long SECOND = 1_000_000_000L;
  static final long ELECTION_SECONDS = 1;
  static final Duration RETRY = Duration.ofSeconds(3);

  final FakeClock clock = new FakeClock();
  final Crank<Lessor.Event> crank = new Crank<>(clock, 100_000);
  final FakeMember member = new FakeMember();
  final LeaseStore book =
      new LeaseStore(() -> crank.offer(new Lessor.Event.LessorWakeup()), MemoryPlan.DEFAULT);
  final FakePacing pacing = new FakePacing();
  final Lessor lessor = new Lessor(crank, book, member, clock, () -> RETRY, true, pacing);
  final StateStore.Batch batch = new DiscardedBatch();

  LessorFixture() {
    crank.run(lessor);
  }

  void lead(long term) {
    lead(term, Long.MAX_VALUE);
  }

  void lead(long term, long recentTermNanos) {
    lead(term, new RecentTerms(recentTermNanos, 0, 0));
  }

  void lead(long term, RecentTerms recent) {
    elect(term);
    crank.offer(new Lessor.Event.LeadershipAcquired(term, ELECTION_SECONDS * SECOND, recent));
    settle();
  }

  /// Makes this member a leader that has not applied its first entry.
  void elect(long term) {
    crank.offer(new Lessor.Event.Elected(term));
    settle();
  }

  void grant(long id, long ttlSeconds) {
    book.grant(batch, id, ttlSeconds, "");
    book.notifyListener();
    settle();
  }

  void revoke(long id) {
    book.revoke(batch, id);
    book.notifyListener();
    settle();
  }

  void pass(long seconds) {
    clock.advanceSeconds(seconds);
    settle();
  }

  void settle() {
    crank.untilIdle();
  }

  static @Nullable WireError failure(CompletableFuture<?> future) {
    if (!future.isCompletedExceptionally()) {
      return null;
    }
    return ((RequestFailed) future.exceptionNow()).error();
  }

  /// The member around the lessor.
  static final class FakeMember implements LeaseRaftOperations {
    final List<CompletableFuture<Void>> rounds = new ArrayList<>();
    final List<String> revocations = new ArrayList<>();
    final List<Long> revoked = new ArrayList<>();
    final List<LeaseCheckpoint> checkpoints = new ArrayList<>();
    final Set<Long> unappliedRevocations = new HashSet<>();
    CompletableFuture<Void> applied = CompletableFuture.completedFuture(null);

    @Override
    public CompletableFuture<Void> confirmLeadership(long term, List<LeaseCheckpoint> proposed) {
      checkpoints.addAll(proposed);
      CompletableFuture<Void> round = new CompletableFuture<>();
      rounds.add(round);
      return round;
    }

    @Override
    public boolean hasNoUnappliedRevocation(long leaseId) {
      return !unappliedRevocations.contains(leaseId);
    }

    @Override
    public CompletableFuture<Void> awaitCommittedEntries() {
      return applied;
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

    void confirm() {
      rounds.getLast().complete(null);
    }
  }

  /// The lessor never looks at what is stored.
  static final class DiscardedBatch implements StateStore.Batch {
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
