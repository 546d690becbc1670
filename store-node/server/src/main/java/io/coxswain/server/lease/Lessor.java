package io.coxswain.server.lease;

import io.coxswain.api.error.WireError;
import io.coxswain.server.contract.RequestFailed;
import io.coxswain.server.lane.Lane;
import io.coxswain.server.lane.Mailbox;
import io.coxswain.server.lease.LeaseReads.TimeToLive;
import io.coxswain.server.pacing.Pacing;
import io.coxswain.server.world.Clock;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// The lane that keeps time for leases: on the leader it renews, answers how much is left, and proposes
/// to revoke what has expired; on any other member it does nothing.
///
/// What is promised: a client whose keep-alive was answered with TTL t holds the lease for t seconds from
/// when it asked, whoever leads then. So a renewal is answered only after a read round that began later
/// has confirmed leadership: a later leader was elected after that, and grants the whole TTL anew (or what [Checkpoints] say), plus an
/// election timeout (which covers the time in which nobody could renew).
public final class Lessor implements Lane<Lessor.Event> {

  /// What can happen to a lessor.
  public sealed interface Event {
    /// This member leads `term` and has applied everything of earlier terms.
    ///
    /// @param extensionNanos added to every lease: the election timeout in force
    /// @param recentTermNanos how long the recent leaders lasted; `Long.MAX_VALUE` if that is unknown
    record Led(long term, long extensionNanos, long recentTermNanos) implements Event {}

    /// This member does not lead any more.
    record Deposed() implements Event {}

    /// The book has changed, or a round has ended: look.
    record Look() implements Event {}

    /// A client's question.
    record Asked(Question question) implements Event {}
  }

  /// Questions that may wait for a round, and renewals that may wait for a revocation.
  static final int QUESTIONS_MAX = 65_536;

  private final Mailbox<Event> own;
  private final LeaseStore book;
  private final LeaseAuthority authority;
  private final Clock clock;
  private final Expiry expiry;
  private final Checkpoints checkpoints;
  private final LongAdder renewals = new LongAdder();

  /// 0 while this member does not lead.
  private long term;

  /// Questions that arrived in one turn, and the confirmation of leadership that began after them.
  private record Round(List<Question> questions, CompletableFuture<Void> confirmed) {}

  /// Oldest first. Rounds overlap, so that a question waits for one round trip only. They end in order, because a round relies on the
  /// checkpoints that earlier rounds clear.
  private final ArrayDeque<Round> rounds = new ArrayDeque<>();

  private List<Question> waiting = new ArrayList<>();

  /// Questions in `rounds` and `waiting`.
  private int unconfirmed;

  /// Renewals that came when the revocation was proposed already: answered when it is applied.
  private final Map<Long, List<Question.Renew>> revoked = new HashMap<>();

  private int late;

  /// @param revocationRetry how long to wait for a revocation before it is proposed again
  /// @param checkpointing see [Checkpoints]
  public Lessor(
      Mailbox<Event> own,
      LeaseStore book,
      LeaseAuthority authority,
      Clock clock,
      Supplier<Duration> revocationRetry,
      boolean checkpointing,
      Pacing pacing) {
    this.own = own;
    this.book = book;
    this.authority = authority;
    this.clock = clock;
    this.expiry = new Expiry(book, clock, revocationRetry, pacing);
    this.checkpoints = new Checkpoints(book, authority, clock, checkpointing);
  }

  /// Renews a lease; answers its TTL in seconds, or 0 if there is no such lease. Fails with
  /// `RequestFailed`: not leader, or too many wait. Thread-safe.
  public CompletableFuture<Long> renew(long id) {
    Question.Renew question = new Question.Renew(id, clock.nanoTime(), new CompletableFuture<>());
    ask(question);
    return question.answer();
  }

  /// How much is left; empty if there is no such lease. Fails as [#renew]. Thread-safe.
  public CompletableFuture<Optional<TimeToLive>> inspect(long id) {
    Question.Inspect question = new Question.Inspect(id, new CompletableFuture<>());
    ask(question);
    return question.answer();
  }

  /// Renewals that were granted, since the start. Any thread.
  public long renewals() {
    return renewals.sum();
  }

  /// Leases that were found expired while this member led, since the start. Any thread.
  public long expirations() {
    return expiry.found();
  }

  /// All lease ids, soonest expiry first as far as this member knows (the leader does). Thread-safe.
  public List<Long> list() {
    record Due(long id, long inNanos) {}
    long now = clock.nanoTime();
    return book.all().stream()
        .map(lease -> new Due(lease.id(), lease.deadlineNanos() - now))
        .sorted(Comparator.comparingLong(Due::inNanos).thenComparingLong(Due::id))
        .map(Due::id)
        .toList();
  }

  @Override
  public void on(Event event) {
    switch (event) {
      case Event.Led(long newTerm, long extensionNanos, long recentTermNanos) -> {
        depose();
        term = newTerm;
        expiry.begin(checkpoints::startSeconds, extensionNanos);
        checkpoints.begin(recentTermNanos);
      }
      case Event.Deposed _ -> depose();
      case Event.Look _ -> {}
      case Event.Asked(Question question) -> accept(question);
    }
  }

  @Override
  public void endOfTurn() {
    lookAtChanges();
    while (!rounds.isEmpty() && rounds.element().confirmed().isDone()) {
      failureOf(rounds.element().confirmed())
          .ifPresentOrElse(this::failRounds, () -> takeOldestRound().forEach(this::answer));
    }
    if (!waiting.isEmpty()) {
      List<Question> inRound = waiting;
      waiting = new ArrayList<>();
      CompletableFuture<Void> round =
          checkpoints.clear(renewed(inRound)).thenCompose(_ -> authority.confirmLead());
      rounds.add(new Round(inRound, round));
      // What whenComplete answers is done only after its action: the lane could look before that.
      var _ = round.whenComplete((_, _) -> look());
    }
  }

  private List<Question> takeOldestRound() {
    List<Question> questions = rounds.remove().questions();
    unconfirmed -= questions.size();
    return questions;
  }

  /// The oldest round has failed. Later rounds fail with it, because the checkpoints that it should have cleared may remain.
  private void failRounds(WireError error) {
    while (!rounds.isEmpty()) {
      List<Question> failed = takeOldestRound();
      checkpoints.keep(renewed(failed));
      failed.forEach(question -> question.fail(error));
    }
  }

  @Override
  public long nextDeadlineNanos() {
    long expires = expiry.nextNanos();
    long checkpoint = checkpoints.nextNanos();
    boolean expiresFirst =
        checkpoint == Long.MAX_VALUE || (expires != Long.MAX_VALUE && expires - checkpoint < 0);
    return expiresFirst ? expires : checkpoint;
  }

  @Override
  public void onDeadline() {
    lookAtChanges();
    List<Long> expired = expiry.takeExpired();
    if (!expired.isEmpty()) {
      authority.proposeRevocations(term, expired);
    }
    checkpoints.proposeDue(term, expiry.kept());
  }

  private List<Lease> renewed(List<Question> questions) {
    return questions.stream()
        .filter(Question.Renew.class::isInstance)
        .flatMap(renewal -> Stream.ofNullable(book.find(renewal.id())))
        .distinct()
        .toList();
  }

  private static Optional<WireError> failureOf(CompletableFuture<Void> round) {
    if (!round.isCompletedExceptionally()) {
      return Optional.empty();
    }
    return Optional.of(
        round.exceptionNow() instanceof RequestFailed refused
            ? refused.error()
            : WireError.NOT_LEADER);
  }

  private void look() {
    own.offer(new Event.Look()); // if the box is full, the lane looks anyway
  }

  private void ask(Question question) {
    if (!own.offer(new Event.Asked(question))) {
      question.fail(WireError.TOO_MANY_REQUESTS);
    }
  }

  private void accept(Question question) {
    if (term == 0) {
      question.fail(WireError.NOT_LEADER);
    } else if (unconfirmed >= QUESTIONS_MAX) {
      question.fail(WireError.TOO_MANY_REQUESTS);
    } else {
      waiting.add(question);
      unconfirmed++;
      if (question instanceof Question.Renew renewal) {
        // At once, so that it doesn't expire while the round runs; more time is always safe.
        renewIfAlive(renewal);
      }
    }
  }

  private void answer(Question question) {
    switch (question) {
      case Question.Renew renewal -> answer(renewal);
      case Question.Inspect inspection -> inspection.answer().complete(answerOf(inspection));
    }
  }

  private void answer(Question.Renew renewal) {
    Lease lease = book.find(renewal.id());
    if (lease == null) {
      renewal.answer().complete(0L);
    } else if (renewIfAlive(renewal)) {
      renewals.increment();
      renewal.answer().complete(lease.ttlSeconds());
    } else if (late >= QUESTIONS_MAX) {
      renewal.fail(WireError.TOO_MANY_REQUESTS);
    } else {
      revoked.computeIfAbsent(renewal.id(), _ -> new ArrayList<>()).add(renewal);
      late++;
    }
  }

  private Optional<TimeToLive> answerOf(Question.Inspect inspection) {
    Lease lease = book.find(inspection.id());
    if (lease == null) {
      return Optional.empty();
    }
    long left = Math.max(0, (lease.deadlineNanos() - clock.nanoTime()) / 1_000_000_000L);
    return Optional.of(new TimeToLive(left, lease.ttlSeconds()));
  }

  private boolean renewIfAlive(Question.Renew renewal) {
    Lease lease = book.find(renewal.id());
    if (lease == null || expiry.isRevoking(lease)) {
      return false;
    }
    expiry.renew(lease, renewal.askedNanos());
    return true;
  }

  private void lookAtChanges() {
    for (Long gone : expiry.changed(book.takeChanged())) {
      List<Question.Renew> renewals = revoked.remove(gone);
      if (renewals != null) {
        late -= renewals.size();
        renewals.forEach(renewal -> renewal.answer().complete(0L));
      }
    }
  }

  private void depose() {
    term = 0;
    expiry.end();
    checkpoints.end();
    List<Question> unanswered = new ArrayList<>();
    rounds.forEach(round -> unanswered.addAll(round.questions()));
    unanswered.addAll(waiting);
    revoked.values().forEach(unanswered::addAll);
    rounds.clear();
    unconfirmed = 0;
    waiting = new ArrayList<>();
    revoked.clear();
    late = 0;
    unanswered.forEach(question -> question.fail(WireError.NOT_LEADER));
  }
}
