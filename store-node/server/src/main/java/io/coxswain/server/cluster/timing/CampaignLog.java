package io.coxswain.server.cluster.timing;

import io.coxswain.api.telemetry.Campaign;
import io.coxswain.api.telemetry.Campaign.Trigger;
import io.coxswain.raft.Input;
import io.coxswain.raft.MemberId;
import io.coxswain.raft.Message;
import io.coxswain.raft.Ready;
import io.coxswain.raft.RoleKind;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongBinaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Records the elections that this member started and their triggers, and how close its election
/// timer came to expiring. The consensus lane writes it, and any thread may read it.
public final class CampaignLog {
  private static final Logger LOG = LoggerFactory.getLogger(CampaignLog.class);
  private static final int CAMPAIGNS_MAX = 32;
  private static final long WINDOW_NANOS = Duration.ofHours(1).toNanos();
  private static final long SHARE_NANOS = Duration.ofSeconds(10).toNanos();

  private final LongBinaryOperator pausedNanos;
  private final ArrayDeque<Ended> ended = new ArrayDeque<>();
  private final Map<Trigger, Long> counts = new EnumMap<>(Trigger.class);

  /// The ID of the last known leader.
  private long leader;

  /// The trigger to record if a campaign starts next.
  private Trigger nextTrigger = Trigger.RESTART;

  private @Nullable Trigger currentTrigger;
  private long beatTerm;
  private long beatNanos;
  private volatile Share worst = new Share(0, 0);

  private record Ended(long atNanos, Campaign campaign) {}

  private record Share(long atNanos, double ofTimer) {}

  /// @param pausedNanos returns how long this process was paused between an earlier time and now
  CampaignLog(LongBinaryOperator pausedNanos) {
    this.pausedNanos = pausedNanos;
  }

  /// Called after the Raft core has processed `input`.
  public void onInput(Input input, long nowNanos) {
    if (input instanceof Input.PeerGone(long peer) && peer == leader) {
      nextTrigger = Trigger.KILLED;
    } else if (input instanceof Input.Receive(Message.TimeoutNow order) && order.from() == leader) {
      nextTrigger = Trigger.HAND_OVER;
    } else if (input instanceof Input.Receive(Message.Heartbeat beat)) {
      if (nextTrigger == Trigger.KILLED && beat.from() == leader) {
        // A heartbeat shows that the leader is alive. The refused connection that suggested its
        // exit must have come from a proxy.
        nextTrigger = Trigger.SILENT;
      }
      double share = (double) (nowNanos - beatNanos) / beat.timing().electionNanos();
      if (beat.term() == beatTerm && share > electionTimerUsage(nowNanos)) {
        worst = new Share(nowNanos, share);
      }
      beatTerm = beat.term();
      beatNanos = nowNanos;
    }
  }

  /// Called when the role, term or leader changes.
  public void onRoleChange(Ready.RoleChange change, long nowNanos) {
    if (currentTrigger == null && change.role() != RoleKind.FOLLOWER) {
      boolean paused =
          nextTrigger == Trigger.SILENT
              && 2 * pausedNanos.applyAsLong(beatNanos, nowNanos) > nowNanos - beatNanos;
      currentTrigger = paused ? Trigger.OWN_PAUSE : nextTrigger;
    }
    if (change.leader() == MemberId.NONE) {
      return;
    }
    if (currentTrigger != null) {
      recordCampaign(
          Campaign.newBuilder()
              .setTrigger(currentTrigger)
              .setPreviousLeaderId(leader)
              .setLeaderId(change.leader())
              .setTerm(change.term())
              .build(),
          nowNanos);
    }
    currentTrigger = null;
    leader = change.leader();
    nextTrigger = change.role() == RoleKind.LEADER ? Trigger.LOST_QUORUM : Trigger.SILENT;
  }

  private synchronized void recordCampaign(Campaign campaign, long nowNanos) {
    if (ended.size() == CAMPAIGNS_MAX) {
      ended.removeFirst();
    }
    ended.add(new Ended(nowNanos, campaign));
    counts.merge(campaign.getTrigger(), 1L, Long::sum);
    LOG.atInfo()
        .addKeyValue("trigger", campaign.getTrigger())
        .addKeyValue("previous-leader", MemberId.format(campaign.getPreviousLeaderId()))
        .addKeyValue("leader", MemberId.format(campaign.getLeaderId()))
        .addKeyValue("term", campaign.getTerm())
        .log("this member started an election");
  }

  /// The campaigns of the last hour, oldest first.
  public synchronized List<Campaign> campaigns(long nowNanos) {
    return ended.stream()
        .filter(one -> nowNanos - one.atNanos < WINDOW_NANOS)
        .map(one ->
            one.campaign.toBuilder()
                .setAgeMillis(TimeUnit.NANOSECONDS.toMillis(nowNanos - one.atNanos))
                .build())
        .toList();
  }

  /// The number of campaigns with this trigger since the process started.
  public synchronized long count(Trigger trigger) {
    return counts.getOrDefault(trigger, 0L);
  }

  /// The longest recent gap between two heartbeats, as a fraction of the election timeout. A peak
  /// is reported for 10 s.
  public double electionTimerUsage(long nowNanos) {
    Share seen = worst;
    return nowNanos - seen.atNanos < SHARE_NANOS ? seen.ofTimer : 0;
  }
}
