package io.coxswain.server.cluster.health;

import io.coxswain.api.telemetry.DiskReport;
import io.coxswain.api.telemetry.Finding;
import io.coxswain.api.telemetry.Health;
import io.coxswain.api.telemetry.Health.Sickness;
import io.coxswain.api.telemetry.HealthReport;
import io.coxswain.diagnosis.health.Connectivity;
import io.coxswain.diagnosis.health.HealthRule;
import io.coxswain.diagnosis.health.Observation;
import io.coxswain.raft.RaftStatus;
import io.coxswain.server.base.lane.Lane;
import io.coxswain.server.base.lane.Mailbox;
import io.coxswain.server.base.world.Clock;
import io.coxswain.server.cluster.consensus.ConsensusEvent;
import io.coxswain.server.cluster.peer.HealthLinks;
import io.coxswain.server.cluster.timing.Deadlines;
import io.coxswain.server.cluster.timing.PauseMonitor;
import io.coxswain.server.statemachine.contract.Membership.Member;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The lane that periodically checks this member's health. Each check gets the Raft status,
/// evaluates the health rules, publishes the result and reports it to the other members.
public final class HealthMonitor implements Lane<RaftStatus> {

  private static final Logger LOG = LoggerFactory.getLogger(HealthMonitor.class);

  /// The number of checks within [Deadlines#progressTimeout()].
  static final int CHECKS_PER_DEADLINE = 6;

  /// A finding is logged only after it has lasted this long, because every member restart causes
  /// brief findings.
  private static final long LOGGED_AFTER_MILLIS = 10_000;

  private final Mailbox<RaftStatus> mailbox;
  private final Context member;
  private final Clock clock;
  private final StarvationMeter starvation;
  private final ClientEviction eviction;
  private final StarvationWatchdog watchdog;
  private final HealthObserver observer;
  private final HealthHistory history;
  private final HealthLeaderTransfers moves;
  private volatile Health health = Health.getDefaultInstance();
  private volatile Connectivity cluster;
  private volatile HealthReport report = HealthReport.getDefaultInstance();
  private RaftStatus status;
  private boolean awaitsStatus;
  private long dueNanos;
  private long checkedNanos;

  /// How long this member has run since startup, excluding process pauses.
  private long runningNanos;

  /// The monitor's dependencies.
  ///
  /// @param clients the client side, which is created after this monitor
  public record Context(
      Mailbox<ConsensusEvent> consensus,
      Supplier<List<Member>> members,
      LongSupplier appliedIndex,
      LongSupplier compactedRevision,
      HealthLinks network,
      Deadlines deadlines,
      PauseMonitor pauses,
      Supplier<ClientConnections> clients,
      Supplier<DiskReport> disk) {}

  /// @param status the Raft status at startup
  public HealthMonitor(
      Mailbox<RaftStatus> mailbox, Context member, RaftStatus status, Clock clock) {
    this.mailbox = mailbox;
    this.member = member;
    this.status = status;
    this.cluster = new Connectivity(status.id(), status.conf().voters(), Map.of(), Set.of());
    this.clock = clock;
    this.starvation =
        new StarvationMeter(
            member.pauses()::pausedNanos, () -> member.clients().get().probeLoops(), clock);
    this.eviction = new ClientEviction(member.clients());
    this.watchdog =
        new StarvationWatchdog(
            starvation, eviction, this::cluster, member.deadlines()::progressTimeout, clock);
    this.observer = new HealthObserver(member, starvation, clock);
    this.history =
        new HealthHistory(
            id -> MemberNames.of(member.members().get()).getOrDefault(id, Long.toHexString(id)),
            clock);
    this.moves = new HealthLeaderTransfers(member.consensus());
    this.checkedNanos = clock.nanoTime();
    this.dueNanos = checkedNanos + intervalNanos();
    member.pauses().setWakeUpListener(watchdog);
  }

  /// The result of the last check. Thread-safe.
  public Health health() {
    return health;
  }

  /// The links and reports of the last check, with the reports that have arrived since. Thread-safe.
  public Connectivity cluster() {
    Connectivity checked = cluster;
    Map<Long, HealthReport> reports = new TreeMap<>(checked.reports());
    reports.putAll(member.network().peekReports());
    return new Connectivity(checked.self(), checked.voters(), reports, checked.refusing());
  }

  /// Sends the last check's report with the current disk state. Call it when that state changes,
  /// because heavy writes can fill a disk's margin before the next check. Thread-safe.
  public void broadcastReport() {
    member.network().broadcast(report.toBuilder().setDisk(member.disk().get()).build());
  }

  private long intervalNanos() {
    return intervalNanos(member.deadlines().progressTimeout());
  }

  /// The time between two checks.
  static long intervalNanos(Duration progressTimeout) {
    return progressTimeout.toNanos() / CHECKS_PER_DEADLINE;
  }

  @Override
  public long nextDeadlineNanos() {
    return dueNanos;
  }

  @Override
  public void onDeadline() {
    if (awaitsStatus) {
      // The consensus lane has not responded to the previous status request, so check with the last
      // known Raft status.
      check();
      return;
    }
    dueNanos = clock.nanoTime() + intervalNanos();
    CompletableFuture<RaftStatus> response = new CompletableFuture<>();
    var _ = response.thenAccept(mailbox::offer);
    awaitsStatus = member.consensus().offerUrgent(new ConsensusEvent.Describe(response));
  }

  @Override
  public void on(RaftStatus newest) {
    awaitsStatus = false;
    status = newest;
    check();
  }

  private void check() {
    long now = clock.nanoTime();
    long interval = intervalNanos();
    boolean paused = now - checkedNanos > interval * CHECKS_PER_DEADLINE / 2;
    starvation.recordCheck(member.deadlines().progressTimeout());
    runningNanos += paused ? interval : now - checkedNanos;
    checkedNanos = now;
    dueNanos = now + interval;
    long nowMillis = TimeUnit.NANOSECONDS.toMillis(runningNanos);

    Health before = health;
    Observation observation = observer.observe(status, before, nowMillis, paused);
    Health verdict = HealthRule.evaluate(observation);
    eviction.recordReports(observation.cluster());
    eviction.update(
        verdict.getSickness() == Sickness.STARVED
            || before.getSickness() == Sickness.STARVED
            || watchdog.expectsStarvedVerdict(),
        starvation.areLoopsStuck());
    Health after = history.updateAndAnnotate(verdict, observation, nowMillis);
    health = after;
    cluster = observation.cluster();
    report =
        observation.cluster().reportOf(status.id()).toBuilder()
            .setSickness(after.getSickness())
            .setRecovering(after.getRecovering())
            .addAllClientHosts(eviction.hostsToReport())
            .build();
    broadcastReport();
    if (!awaitsStatus) {
      moves.moveLeadershipIfNeeded(
          status, observation.cluster(), after.getSickness(), member.members().get());
    }
    logHealthChanges(before, after);
  }

  private static void logHealthChanges(Health before, Health after) {
    // The cause can change with every check, as on a thin link. The findings name a lasting one.
    if ((before.getSickness() == Sickness.NONE) != (after.getSickness() == Sickness.NONE)) {
      LOG.atInfo()
          .addKeyValue("sickness", after.getSickness())
          .log("the health of this member changed");
    }
    FindingLog.logChanges(findingsOldEnoughToLog(before), findingsOldEnoughToLog(after));
  }

  private static List<Finding> findingsOldEnoughToLog(Health health) {
    return health.getFindingsList().stream()
        .filter(finding -> finding.getPendingMillis() >= LOGGED_AFTER_MILLIS)
        .toList();
  }
}
