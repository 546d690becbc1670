package io.coxswain.server.monitor;

import com.google.protobuf.MessageLite;
import io.coxswain.api.etcd.AlarmMember;
import io.coxswain.api.etcd.AlarmRequest;
import io.coxswain.api.etcd.AlarmType;
import io.coxswain.api.membership.ClusterMemberAttrSetRequest;
import io.coxswain.api.membership.ClusterVersionSetRequest;
import io.coxswain.api.raftpb.TenantChange;
import io.coxswain.raft.Bytes;
import io.coxswain.raft.MemberId;
import io.coxswain.raft.Payload;
import io.coxswain.raft.Timing;
import io.coxswain.server.config.ApiVersion;
import io.coxswain.server.consensus.ConsensusEvent;
import io.coxswain.server.consensus.ConsensusView;
import io.coxswain.server.consensus.RequestProposer;
import io.coxswain.server.contract.RequestKind;
import io.coxswain.server.lane.Lane;
import io.coxswain.server.lane.Mailbox;
import io.coxswain.server.state.AppliedState;
import io.coxswain.server.version.FeatureLevel;
import io.coxswain.server.world.Clock;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The lane that sees to what must become true sooner or later: that this member's announcement is in the
/// log, that a cluster has a replicated timing, version and feature level, that no full disk of a removed member keeps it
/// from writing, that the history of new tenants is counted, that streams which demand a leader end when there is none. Looks again twice a second; what it proposes may be lost and is proposed again.
public final class ClusterMonitor implements Lane<ClusterMonitor.Event> {
  private static final Logger LOG = LoggerFactory.getLogger(ClusterMonitor.class);
  private static final long ROUND_NANOS = 500_000_000L;

  /// Election timeouts without a leader after which streams that demand one end (etcd's figure).
  private static final int LEADERLESS_ELECTIONS = 3;

  /// A new cluster raises its feature level well within this time.
  private static final long LEVEL_WAIT_NANOS = 30_000_000_000L;

  private final Mailbox<Event> own;
  private final Mailbox<ConsensusEvent> consensus;
  private final Context member;
  private final Clock clock;
  private final CompletableFuture<Void> published = new CompletableFuture<>();
  private final CompletableFuture<Void> caughtUp = new CompletableFuture<>();
  private int announcements;
  private long announcedAtNanos;
  private long patienceNanos = ROUND_NANOS;
  private boolean siteWarned;
  private boolean catchingUp;
  private boolean readConfirmed;
  private boolean countingHistory;
  private long actingTerm;
  private long roundAtNanos = Long.MAX_VALUE;

  /// What it hears.
  public sealed interface Event {
    /// Every lane has started.
    record Begin() implements Event {}

    /// This member acts as the leader of `term`.
    record Led(long term) implements Event {}

    /// It does not any more.
    record Deposed() implements Event {}

    /// An announcement was applied, or failed.
    record Announced(boolean applied) implements Event {}

    /// The first read of this start was answered, or failed.
    record Read(boolean confirmed) implements Event {}

    /// A step of counting the history of new tenants was applied, or failed.
    record HistoryCounted(boolean applied) implements Event {}
  }

  /// The member it serves.
  ///
  /// @param configured the timing to replicate if none ever was
  /// @param endStreamsThatRequireLeader see `ClientApi`
  public record Context(
      long id,
      OwnAttributes attributes,
      Timing configured,
      RequestProposer requests,
      AppliedState state,
      FeatureLevels levels,
      Supplier<ConsensusView> view,
      Runnable endStreamsThatRequireLeader) {}

  public ClusterMonitor(
      Mailbox<Event> own, Mailbox<ConsensusEvent> consensus, Context member, Clock clock) {
    this.own = own;
    this.consensus = consensus;
    this.member = member;
    this.clock = clock;
  }

  public OwnAttributes attributes() {
    return member.attributes();
  }

  /// Completes when this start's announcement was applied here.
  public CompletableFuture<Void> published() {
    return published;
  }

  /// Completes when everything that was committed when this member started is applied here. A member that finds no
  /// quorum for as long as a request may take goes by what it knows to be committed: its status and its own state
  /// are what people look at then.
  public CompletableFuture<Void> caughtUp() {
    return caughtUp;
  }

  @Override
  public void on(Event event) {
    switch (event) {
      case Event.Begin() -> roundAtNanos = clock.nanoTime();
      case Event.Led(long term) -> {
        actingTerm = term;
        proposeWhatIsMissing();
      }
      case Event.Deposed() -> actingTerm = 0;
      case Event.Announced(boolean applied) -> {
        announcements--;
        if (applied) {
          published.complete(null);
        }
      }
      case Event.HistoryCounted(boolean applied) -> {
        countingHistory = false;
        if (applied) {
          countTenantHistory();
        }
      }
      case Event.Read(boolean confirmed) -> {
        catchingUp = false;
        readConfirmed |= confirmed;
        if (confirmed || member.state().standing().index() >= member.view().get().commit()) {
          caughtUp.complete(null);
        }
      }
    }
  }

  @Override
  public long nextDeadlineNanos() {
    return roundAtNanos;
  }

  @Override
  public void onDeadline() {
    roundAtNanos = clock.nanoTime() + ROUND_NANOS;
    if (!published.isDone() && announcements == 0) {
      publish();
    } else if (!published.isDone() && isAnnouncementOverdue()) {
      patienceNanos *= 2;
      publish();
    } else if (published.isDone() && announcements == 0) {
      publishSite();
    }
    if (!caughtUp.isDone() && !catchingUp) {
      catchUp();
    }
    proposeWhatIsMissing();
    countTenantHistory();
    endStreamsOfTheLeaderless();
  }

  /// A linearizable read waits for all that was committed before it was asked; unlike an announcement it needs no
  /// room on any disk.
  private void catchUp() {
    catchingUp = true;
    var _ =
        member
            .requests()
            .linearizable()
            .whenComplete((_, failure) -> own.offerUrgent(new Event.Read(failure == null)));
  }

  /// A member that starts may hear of the leader before its own link there is up, and what it forwards then is dropped. Once a read has come
  /// back, it is neither cut off nor behind: saying it twice then does no harm, and is sooner than a request's time-out.
  private boolean isAnnouncementOverdue() {
    return readConfirmed
        && member.view().get().leader() != member.id()
        && clock.nanoTime() - announcedAtNanos >= patienceNanos;
  }

  /// The first announcement lacks the site if the feature level was too low, as in every new cluster.
  private void publishSite() {
    OwnAttributes attributes = member.attributes();
    if (attributes.hasSiteBeyond(level())) {
      if (!siteWarned && clock.nanoTime() - announcedAtNanos > LEVEL_WAIT_NANOS) {
        siteWarned = true;
        LOG.warn(
            "--site has no effect on the cluster below feature level 2; raise the level as"
                + " docs/upgrade.md describes");
      }
    } else if (member.state().standing().members().members().stream()
        .anyMatch(one -> one.id() == member.id() && !one.site().equals(attributes.site()))) {
      publish();
    }
  }

  private FeatureLevel level() {
    return member.state().standing().features().level();
  }

  private void publish() {
    announcements++;
    announcedAtNanos = clock.nanoTime();
    ClusterMemberAttrSetRequest announcement =
        ClusterMemberAttrSetRequest.newBuilder()
            .setMemberID(member.id())
            .setMemberAttributes(member.attributes().at(level()))
            .build();
    var _ =
        member
            .requests()
            .propose(RequestKind.CLUSTER_MEMBER_ATTR_SET, announcement)
            .whenComplete((_, failure) -> {
              if (failure != null && !published.isDone()) {
                LOG.atWarn()
                    .addKeyValue("reason", failure.getMessage())
                    .log("failed to publish this member's attributes to the cluster; retrying");
              }
              own.offerUrgent(new Event.Announced(failure == null));
            });
    LOG.debug("publishing this member's attributes to the cluster");
  }

  private void proposeWhatIsMissing() {
    member.levels().maintain(actingTerm != 0);
    if (actingTerm == 0) {
      return;
    }
    if (member.state().standing().timing().current().epoch() == 0) {
      Timing first = member.configured();
      propose(
          new Payload.Retiming(
              new Timing(1, first.heartbeatNanos(), first.electionNanos(), first.jitterNanos()),
              Bytes.EMPTY));
    }
    if (member.state().clusterVersion().isEmpty()) {
      propose(
          RequestKind.CLUSTER_VERSION_SET,
          ClusterVersionSetRequest.newBuilder().setVer(ApiVersion.CLUSTER).build());
    }
    member.state().alarms().stream()
        .filter(alarm -> alarm.getAlarm() == AlarmType.NOSPACE)
        .filter(alarm -> member.state().standing().members().isRemoved(alarm.getMemberID()))
        .forEach(this::disarm);
  }

  /// The leader proposes one step at a time, so that the requests of clients are applied between the steps.
  private void countTenantHistory() {
    if (actingTerm == 0 || countingHistory || !member.state().tenantSpace().isCounting()) {
      return;
    }
    countingHistory = true;
    var _ =
        member
            .requests()
            .propose(RequestKind.TENANT, TenantChange.newBuilder().setCountHistory(true).build())
            .whenComplete(
                (_, failure) -> own.offerUrgent(new Event.HistoryCounted(failure == null)));
  }

  /// Alarms under ids that were never members are left to who has raised them, as in etcd.
  private void disarm(AlarmMember orphaned) {
    LOG.atInfo()
        .addKeyValue("member", MemberId.format(orphaned.getMemberID()))
        .log("disarmed the NOSPACE alarm of a removed member");
    propose(
        RequestKind.ALARM,
        AlarmRequest.newBuilder()
            .setAction(AlarmRequest.AlarmAction.DEACTIVATE)
            .setMemberID(orphaned.getMemberID())
            .setAlarm(AlarmType.NOSPACE)
            .build());
  }

  private void propose(RequestKind kind, MessageLite request) {
    propose(member.requests().leaderCommand(kind, request));
  }

  private void propose(Payload payload) {
    consensus.offer(new ConsensusEvent.ProposeAsLeader(actingTerm, List.of(payload)));
  }

  private void endStreamsOfTheLeaderless() {
    ConsensusView view = member.view().get();
    boolean leaderless =
        view.leader() == 0
            && clock.nanoTime() - view.leaderSinceNanos()
                > LEADERLESS_ELECTIONS * view.electionNanos();
    if (leaderless) {
      member.endStreamsThatRequireLeader().run();
    }
  }
}
