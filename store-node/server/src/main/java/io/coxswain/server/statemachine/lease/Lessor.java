package io.coxswain.server.statemachine.lease;

import io.coxswain.api.error.WireError;
import io.coxswain.api.etcd.LeaseCheckpoint;
import io.coxswain.server.base.lane.Lane;
import io.coxswain.server.base.lane.Mailbox;
import io.coxswain.server.base.world.Clock;
import io.coxswain.server.limits.pacing.Pacing;
import io.coxswain.server.statemachine.lease.LeaseReads.TimeToLive;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;

/// The lane that manages lease deadlines. On the leader, it renews leases, reports their remaining
/// TTL and proposes the revocation of expired ones. On other members it is idle.
///
/// If a keep-alive returns TTL t, the lease is guaranteed to last t seconds from the request, even
/// across leader changes. To ensure this, each renewal is acknowledged only after a quorum has
/// confirmed this member's leadership. Any later leader is thus elected after the renewal arrived,
/// and resets the lease to its full TTL or to its checkpoint ([Checkpoints]). That leader also adds
/// one election timeout, for the time in which clients could not renew.
///
/// A renewal needs a quorum, but not this member's disk or applier. The applied state may lag, so it
/// decides at once only if it has the lease and the Raft log has no unapplied revocation of it. Any
/// other request waits until the committed entries are applied.
public final class Lessor implements Lane<Lessor.Event> {

  /// A message in the lessor's mailbox.
  public sealed interface Event {
    /// This member has become the leader of `term`. It renews leases from now on.
    record Elected(long term) implements Event {}

    /// This member leads `term` and has applied all entries of earlier terms, so it knows all
    /// checkpoints. It expires leases from now on.
    ///
    /// @param extensionNanos the current election timeout, which is added to every lease
    record LeadershipAcquired(long term, long extensionNanos, RecentTerms recentTerms)
        implements Event {}

    /// This member has lost leadership.
    record LeadershipEnded() implements Event {}

    /// Wakes the lane, because leases have changed or a confirmation round has completed.
    record LessorWakeup() implements Event {}

    /// A client's keep-alive or time-to-live request.
    record RequestReceived(LessorRequest request) implements Event {}
  }

  /// The maximum number of requests that wait for Raft or the applier. The same limit applies
  /// separately to renewals that wait for a revocation.
  static final int PENDING_REQUESTS_MAX = 65_536;

  private final Mailbox<Event> mailbox;
  private final LeaseStore leaseStore;
  private final LeaseRaftOperations authority;
  private final Clock clock;
  private final Expiry expiry;
  private final Checkpoints checkpoints;
  private final LongAdder renewals = new LongAdder();

  /// The term that this member leads; 0 if it is not the leader.
  private long term;

  /// Requests for the next leadership confirmation.
  private List<LessorRequest> waiting = new ArrayList<>();

  /// Requests whose leadership confirmation has started. Each round relies on the earlier ones to
  /// have cleared their lease checkpoints.
  private final RequestRounds confirming = new RequestRounds(this::wake);

  /// Confirmed requests that wait for the applier.
  private final RequestRounds catchingUp = new RequestRounds(this::wake);

  /// Time-to-live requests that wait until this leader has set the deadlines.
  private final List<LessorRequest> earlyInspections = new ArrayList<>();

  /// Renewals that arrived after their lease's revocation was proposed. They complete with TTL 0
  /// once it is applied.
  private final Map<Long, List<LessorRequest.Renew>> lateRenewals = new HashMap<>();

  private int lateRenewalCount;

  /// @param revocationRetry how long to wait for a revocation before it is proposed again
  /// @param checkpointing whether the feature gate `LeaseCheckpoint` is on; see [Checkpoints]
  public Lessor(
      Mailbox<Event> mailbox,
      LeaseStore leaseStore,
      LeaseRaftOperations authority,
      Clock clock,
      Supplier<Duration> revocationRetry,
      boolean checkpointing,
      Pacing pacing) {
    this.mailbox = mailbox;
    this.leaseStore = leaseStore;
    this.authority = authority;
    this.clock = clock;
    this.expiry = new Expiry(leaseStore, clock, revocationRetry, pacing);
    this.checkpoints = new Checkpoints(leaseStore, authority, clock, checkpointing);
  }

  /// Renews a lease and returns its TTL in seconds, or 0 for an unknown lease. Fails with
  /// `RequestFailed` if this member is not the leader or too many requests are pending.
  /// Thread-safe.
  public CompletableFuture<Long> renew(long id) {
    LessorRequest.Renew request =
        new LessorRequest.Renew(id, clock.nanoTime(), new CompletableFuture<>());
    submit(request);
    return request.response();
  }

  /// Returns the remaining TTL, or empty for an unknown lease. Fails like [#renew]. Thread-safe.
  public CompletableFuture<Optional<TimeToLive>> timeToLive(long id) {
    LessorRequest.Inspect request = new LessorRequest.Inspect(id, new CompletableFuture<>());
    submit(request);
    return request.response();
  }

  /// Returns the number of successful renewals since startup. Thread-safe.
  public long renewalCount() {
    return renewals.sum();
  }

  /// Returns the number of leases that this member has expired since startup. Thread-safe.
  public long expirationCount() {
    return expiry.expiredCount();
  }

  /// Returns all lease IDs, sorted by deadline. Only the leader's order is accurate. Thread-safe.
  public List<Long> leaseIds() {
    record Due(long id, long inNanos) {}
    long now = clock.nanoTime();
    return leaseStore.all().stream()
        .map(lease -> new Due(lease.id(), lease.deadlineNanos() - now))
        .sorted(Comparator.comparingLong(Due::inNanos).thenComparingLong(Due::id))
        .map(Due::id)
        .toList();
  }

  @Override
  public void on(Event event) {
    switch (event) {
      case Event.Elected(long newTerm) -> lead(newTerm);
      case Event.LeadershipAcquired(long newTerm, long extensionNanos, RecentTerms recent) -> {
        lead(newTerm);
        processLeaseChanges();
        checkpoints.onLeadershipAcquired(recent);
        expiry.startTracking(checkpoints::initialTtlNanos, extensionNanos);
        waiting.addAll(earlyInspections);
        earlyInspections.clear();
      }
      case Event.LeadershipEnded _ -> demote();
      case Event.LessorWakeup _ -> {}
      case Event.RequestReceived(LessorRequest request) -> queueForConfirmation(request);
    }
  }

  @Override
  public void endOfTurn() {
    processLeaseChanges();
    confirming.finish(
        this::onConfirmed,
        (failed, error) -> {
          checkpoints.onClearFailed(renewedIds(failed));
          fail(failed, error);
        });
    catchingUp.finish(requests -> requests.forEach(this::respond), Lessor::fail);
    if (!waiting.isEmpty()) {
      List<LessorRequest> inRound = waiting;
      waiting = new ArrayList<>();
      List<LeaseCheckpoint> cleared = checkpoints.clear(renewedIds(inRound), expiry.isTracking());
      confirming.add(inRound, authority.confirmLeadership(term, cleared));
    }
  }

  private void onConfirmed(List<LessorRequest> requests) {
    List<LessorRequest> undecided = new ArrayList<>();
    for (LessorRequest request : requests) {
      // Check the Raft log first, because the applier may apply a revocation between the checks.
      if (authority.hasNoUnappliedRevocation(request.id()) && leaseStore.exists(request.id())) {
        respond(request);
      } else {
        undecided.add(request);
      }
    }
    if (!undecided.isEmpty()) {
      catchingUp.add(undecided, authority.awaitCommittedEntries());
    }
  }

  @Override
  public long nextDeadlineNanos() {
    long expires = expiry.nextDeadlineNanos();
    long checkpoint = checkpoints.nextDeadlineNanos();
    boolean expiresFirst =
        checkpoint == Long.MAX_VALUE || (expires != Long.MAX_VALUE && expires - checkpoint < 0);
    return expiresFirst ? expires : checkpoint;
  }

  @Override
  public void onDeadline() {
    processLeaseChanges();
    List<Long> expired = expiry.takeLeasesToRevoke();
    if (!expired.isEmpty()) {
      authority.proposeRevocations(term, expired);
    }
    checkpoints.proposeIfDue(term, expiry.trackedLeases());
  }

  private static List<Long> renewedIds(List<LessorRequest> requests) {
    return requests.stream()
        .filter(LessorRequest.Renew.class::isInstance)
        .map(LessorRequest::id)
        .distinct()
        .toList();
  }

  private static void fail(List<LessorRequest> requests, WireError error) {
    requests.forEach(request -> request.fail(error));
  }

  private void wake() {
    mailbox.offer(new Event.LessorWakeup()); // a full mailbox wakes the lane anyway
  }

  private void submit(LessorRequest request) {
    if (!mailbox.offer(new Event.RequestReceived(request))) {
      request.fail(WireError.TOO_MANY_REQUESTS);
    }
  }

  private void queueForConfirmation(LessorRequest request) {
    if (term == 0) {
      request.fail(WireError.NOT_LEADER);
    } else if (pendingRequestCount() >= PENDING_REQUESTS_MAX) {
      request.fail(WireError.TOO_MANY_REQUESTS);
    } else if (request instanceof LessorRequest.Renew renewal) {
      waiting.add(renewal);
      // Renew before the confirmation, so that the lease cannot expire during the round.
      // Extending a lease is always safe.
      renewIfAlive(renewal);
    } else {
      (expiry.isTracking() ? waiting : earlyInspections).add(request);
    }
  }

  private int pendingRequestCount() {
    return waiting.size()
        + earlyInspections.size()
        + confirming.requestCount()
        + catchingUp.requestCount();
  }

  private void respond(LessorRequest request) {
    switch (request) {
      case LessorRequest.Renew renewal -> respond(renewal);
      case LessorRequest.Inspect inspection ->
          inspection.response().complete(timeToLiveOf(inspection));
    }
  }

  private void respond(LessorRequest.Renew renewal) {
    Lease lease = leaseStore.find(renewal.id());
    if (lease == null) {
      renewal.response().complete(0L);
    } else if (renewIfAlive(renewal)) {
      renewals.increment();
      renewal.response().complete(lease.ttlSeconds());
    } else if (lateRenewalCount >= PENDING_REQUESTS_MAX) {
      renewal.fail(WireError.TOO_MANY_REQUESTS);
    } else {
      lateRenewals.computeIfAbsent(renewal.id(), _ -> new ArrayList<>()).add(renewal);
      lateRenewalCount++;
    }
  }

  private Optional<TimeToLive> timeToLiveOf(LessorRequest.Inspect inspection) {
    Lease lease = leaseStore.find(inspection.id());
    if (lease == null) {
      return Optional.empty();
    }
    // A lease that the applier has granted during this turn has no deadline yet.
    long left =
        expiry.isTracked(lease)
            ? Math.max(0, (lease.deadlineNanos() - clock.nanoTime()) / 1_000_000_000L)
            : lease.ttlSeconds();
    return Optional.of(new TimeToLive(left, lease.ttlSeconds()));
  }

  private boolean renewIfAlive(LessorRequest.Renew renewal) {
    Lease lease = leaseStore.find(renewal.id());
    if (lease == null || expiry.isRevoking(lease)) {
      return false;
    }
    expiry.renew(lease, renewal.receivedNanos());
    return true;
  }

  private void processLeaseChanges() {
    for (Long revokedId : expiry.onLeasesChanged(leaseStore.drainChangedIds())) {
      List<LessorRequest.Renew> renewals = lateRenewals.remove(revokedId);
      if (renewals != null) {
        lateRenewalCount -= renewals.size();
        renewals.forEach(renewal -> renewal.response().complete(0L));
      }
    }
  }

  private void lead(long newTerm) {
    if (term != newTerm) {
      demote();
      term = newTerm;
    }
  }

  private void demote() {
    term = 0;
    expiry.stopTracking();
    checkpoints.onLeadershipLost();
    List<LessorRequest> unanswered = catchingUp.removeAll();
    unanswered.addAll(confirming.removeAll());
    unanswered.addAll(waiting);
    unanswered.addAll(earlyInspections);
    lateRenewals.values().forEach(unanswered::addAll);
    waiting = new ArrayList<>();
    earlyInspections.clear();
    lateRenewals.clear();
    lateRenewalCount = 0;
    fail(unanswered, WireError.NOT_LEADER);
  }
}
