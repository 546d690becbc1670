package io.coxswain.server.cluster.tuning;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import com.google.protobuf.UnknownFieldSet;
import io.coxswain.api.error.WireError;
import io.coxswain.api.telemetry.Assessment;
import io.coxswain.api.telemetry.Health;
import io.coxswain.api.telemetry.LinkTelemetry;
import io.coxswain.api.telemetry.Telemetry;
import io.coxswain.api.telemetry.TimingPolicy;
import io.coxswain.diagnosis.Assessor;
import io.coxswain.diagnosis.ClusterTelemetry;
import io.coxswain.diagnosis.Findings;
import io.coxswain.diagnosis.LeaderEligibility;
import io.coxswain.diagnosis.StallHistory;
import io.coxswain.raft.MemberId;
import io.coxswain.raft.RaftStatus;
import io.coxswain.raft.RoleKind;
import io.coxswain.server.base.fault.RequestFailed;
import io.coxswain.server.base.lane.Lane;
import io.coxswain.server.base.lane.Mailbox;
import io.coxswain.server.base.world.Clock;
import io.coxswain.server.cluster.consensus.ConsensusEvent;
import io.coxswain.server.cluster.consensus.ConsensusView;
import io.coxswain.server.cluster.forward.PeerCalls;
import io.coxswain.server.cluster.health.FindingLog;
import io.coxswain.server.cluster.timing.Deadlines;
import io.coxswain.server.cluster.timing.QuorumDistance;
import io.coxswain.server.statemachine.contract.Membership;
import io.coxswain.tempo.Timing;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// The lane that runs timeout tuning and diagnosis, in rounds of two seconds. In each round every
/// member reads its meters. The leader then assesses the cluster, acts on the result, and sends the
/// assessment to its peers, which respond with their telemetry for the next round. While there is
/// no leader, each voter makes its own assessment.
public final class Tuner implements Lane<Tuner.Event> {
  private static final long ROUND_NANOS = 2_000_000_000L;

  /// The interval of the check for a stalled disk, which starts a round early. The ranking of
  /// successors follows the health check at the same interval.
  private static final long STALL_NANOS = MILLISECONDS.toNanos(LeaderEligibility.STALL_MILLIS);

  private final Mailbox<Event> own;
  private final Context member;
  private final Clock clock;
  private final TuningActions actions;
  private final LeaderMoves moves;
  private final TuningHistory history;
  private final PeerTelemetry others = new PeerTelemetry();
  private volatile Telemetry telemetry = Telemetry.getDefaultInstance();
  private volatile Assessment assessment;
  private long nextCheckNanos;
  private long roundNanos;
  private boolean statusRequested;
  private long membershipIndex;
  private boolean membershipChanged;

  /// An event in the tuner's mailbox.
  public sealed interface Event {}

  private record RaftStatusReceived(RaftStatus status, long askedNanos) implements Event {}

  private record TelemetryReceived(long member, long askedNanos, Telemetry telemetry)
      implements Event {}

  private record AssessmentReceived(long from, Assessment assessment) implements Event {}

  private record SetPolicy(TimingPolicy policy, CompletableFuture<Void> done) implements Event {}

  /// The tuner's dependencies.
  ///
  /// @param configured the policy from the member's flags
  public record Context(
      Mailbox<ConsensusEvent> consensus,
      Supplier<ConsensusView> view,
      Supplier<List<Membership.Member>> members,
      BooleanSupplier hasLeases,
      Supplier<Health> health,
      OwnTelemetry measured,
      PeerCalls peers,
      Deadlines deadlines,
      TimingPolicy configured) {}

  public Tuner(Mailbox<Event> own, Context member, Clock clock) {
    this.own = own;
    this.member = member;
    this.clock = clock;
    this.roundNanos = clock.nanoTime();
    this.nextCheckNanos = roundNanos + ROUND_NANOS;
    this.history = new TuningHistory(member.measured().meters(), clock);
    this.actions = new TuningActions(member.consensus());
    this.moves = new LeaderMoves(member.consensus(), member.health(), roundNanos);
    this.assessment = Assessment.newBuilder().setPolicy(member.configured()).build();
  }

  /// This member's telemetry from the last round. Thread-safe.
  public Telemetry telemetry() {
    return telemetry;
  }

  /// The latest assessment that this member made or received. Thread-safe.
  public Assessment assessment() {
    return assessment;
  }

  /// The history of measurements and timeouts. Thread-safe.
  public TuningHistory history() {
    return history;
  }

  /// Accepts a peer's assessment and returns this member's telemetry. Thread-safe.
  public Telemetry exchangeTelemetry(long from, Assessment theirs) {
    own.offer(new AssessmentReceived(from, theirs));
    return telemetry;
  }

  /// Replaces the policy. A leader sends it to its peers immediately. Thread-safe.
  ///
  /// @throws IllegalArgumentException if no timeouts satisfy the policy
  public CompletableFuture<Void> setPolicy(TimingPolicy policy) {
    var _ = Assessor.timeoutBounds(policy);
    CompletableFuture<Void> done = new CompletableFuture<>();
    TimingPolicy known =
        policy.toBuilder().setUnknownFields(UnknownFieldSet.getDefaultInstance()).build();
    return own.offer(new SetPolicy(known, done))
        ? done
        : CompletableFuture.failedFuture(new RequestFailed(WireError.TOO_MANY_REQUESTS));
  }

  @Override
  public void on(Event event) {
    switch (event) {
      case RaftStatusReceived(RaftStatus status, long requestedNanos) ->
          runRound(status, requestedNanos);
      case TelemetryReceived(long from, long requestedNanos, Telemetry theirs) -> {
        others.add(from, requestedNanos, theirs);
        publishAssessment(assessment, theirs.getPolicy());
      }
      case AssessmentReceived(long from, Assessment theirs) ->
          publishAssessment(
              from == member.view().get().leader() ? theirs : assessment, theirs.getPolicy());
      case SetPolicy(TimingPolicy policy, CompletableFuture<Void> done) -> {
        publishAssessment(
            assessment,
            policy.toBuilder().setVersion(assessment.getPolicy().getVersion() + 1).build());
        done.complete(null);
        beginRound(clock.nanoTime());
      }
    }
  }

  @Override
  public long nextDeadlineNanos() {
    return nextCheckNanos;
  }

  @Override
  public void onDeadline() {
    long now = clock.nanoTime();
    nextCheckNanos = now + STALL_NANOS;
    actions.rankSuccessors(member.health().get());
    if (now - roundNanos > ROUND_NANOS - STALL_NANOS / 2
        || member.measured().meters().disk().oldestUnsyncedNanos() > STALL_NANOS
        || leadsAsTieBreaker()) {
      beginRound(now);
    }
  }

  private boolean leadsAsTieBreaker() {
    ConsensusView view = member.view().get();
    return view.role() == RoleKind.LEADER && tieBreakers().contains(view.leader());
  }

  private List<Long> tieBreakers() {
    return member.members().get().stream()
        .filter(Membership.Member::isTieBreaker)
        .map(Membership.Member::id)
        .toList();
  }

  /// Starts a tuning round by requesting the Raft status. This request waits in the same queue as
  /// client requests, so its latency shows how long they wait.
  private void beginRound(long nowNanos) {
    if (!statusRequested) {
      CompletableFuture<RaftStatus> response = new CompletableFuture<>();
      var _ =
          response.thenAccept(status -> own.offerUrgent(new RaftStatusReceived(status, nowNanos)));
      statusRequested = member.consensus().offer(new ConsensusEvent.Describe(response));
    }
  }

  private void runRound(RaftStatus status, long requestedNanos) {
    statusRequested = false;
    long now = clock.nanoTime();
    // Cap the elapsed time, because this member observed nothing while it was paused.
    long elapsed = Math.min(now - roundNanos, 2 * ROUND_NANOS);
    roundNanos = now;
    telemetry =
        member
            .measured()
            .read(status, now - requestedNanos, now)
            .setPolicy(assessment.getPolicy())
            .build();
    history.record(status, telemetry, assessment.getChange());
    member.deadlines().updateRoundTrips(status, telemetry.getLinksList());
    membershipChanged = status.conf().index() != membershipIndex;
    membershipIndex = status.conf().index();
    if (!status.conf().isVoter(status.id())) {
      return;
    }
    actions.extendElectionTimer(
        status.id(),
        QuorumDistance.roundTripNanos(status.conf(), status.id(), telemetry.getLinksList()),
        status.timing().current());
    if (status.role() == RoleKind.LEADER || status.leader() == MemberId.NONE) {
      assessCluster(status, elapsed, now);
      telemetry.getLinksList().stream()
          .filter(LinkTelemetry::getConnected)
          .forEach(link -> requestTelemetry(link.getMemberId(), now));
    }
    actions.setQuorumWait(StallHistory.quorumWaitMillis(assessment));
    member.measured().meters().contact().setExpectedGap(expectedQuorumGapNanos(status));
  }

  /// Returns the longest time between quorum responses that is normal until the next round: one
  /// heartbeat interval plus one round trip. It assumes the worst case, in which a proposed longer
  /// interval takes effect and the quorum needs the farthest voter.
  private long expectedQuorumGapNanos(RaftStatus status) {
    var timing = status.timing().current();
    long proposed =
        assessment.getChange().getEpoch() > timing.epoch()
            ? assessment.getChange().getHeartbeatMillis()
            : 0;
    double farthest =
        telemetry.getLinksList().stream()
            .filter(link -> status.conf().isVoter(link.getMemberId()))
            .mapToDouble(LinkTelemetry::getRoundTripMillis)
            .max()
            .orElse(0);
    return Math.max(timing.heartbeatNanos(), MILLISECONDS.toNanos(proposed))
        + Math.round(farthest * 1e6);
  }

  private void assessCluster(RaftStatus status, long elapsedNanos, long nowNanos) {
    ClusterTelemetry cluster =
        others.combineWith(telemetry, status, member.members().get(), nowNanos);
    boolean settling = cluster.voters().stream().anyMatch(cluster::isStartingOrCatchingUp);
    member.measured().meters().contact().setVoterStartingOrCatchingUp(settling);
    var timing = status.timing().current();
    boolean changing =
        membershipChanged
            || status.progress().values().stream().anyMatch(peer -> peer.pendingSnapshot() > 0);
    Assessor.Result result =
        new Assessor(
                cluster,
                member.health().get().getSickIdsList(),
                Timing.ofNanos(
                    timing.heartbeatNanos(), timing.electionNanos(), timing.jitterNanos()),
                timing.epoch(),
                status.term(),
                changing,
                member.hasLeases().getAsBoolean(),
                NANOSECONDS.toMillis(elapsedNanos),
                clock.wallMillis())
            .assess(assessment);
    publishAssessment(result.assessment(), assessment.getPolicy());
    result
        .change()
        .ifPresent(to -> actions.proposeTiming(status, to, assessment.getChange().getReason()));
    moves.maybeTransferLeadership(
        status, cluster, assessment, actions.ineligibleVoters(), nowNanos);
  }

  private void requestTelemetry(long peer, long nowNanos) {
    var _ =
        member
            .peers()
            .exchangeTelemetry(peer, assessment)
            .thenAccept(theirs -> own.offer(new TelemetryReceived(peer, nowNanos, theirs)));
  }

  /// @param received a received policy, which replaces the current one if it is newer and valid
  private void publishAssessment(Assessment next, TimingPolicy received) {
    Assessment before = assessment;
    boolean newer = received.getVersion() > before.getPolicy().getVersion() && isValid(received);
    assessment = next.toBuilder().setPolicy(newer ? received : before.getPolicy()).build();
    actions.setIneligibleVoters(
        Stream.concat(next.getUnfitIdsList().stream(), tieBreakers().stream()).distinct().toList());
    actions.rankSuccessors(member.health().get());
    FindingLog.logChanges(Findings.of(before), Findings.of(next));
  }

  private static boolean isValid(TimingPolicy policy) {
    try {
      var _ = Assessor.timeoutBounds(policy);
      return true;
    } catch (IllegalArgumentException invalid) {
      return false;
    }
  }
}
