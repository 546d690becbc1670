package io.coxswain.server.tuning;

import io.coxswain.api.telemetry.QueueTelemetry;
import io.coxswain.api.telemetry.SpaceAlarm;
import io.coxswain.api.telemetry.Telemetry;
import io.coxswain.diagnosis.Findings;
import io.coxswain.raft.MemberId;
import io.coxswain.raft.RaftStatus;
import io.coxswain.server.consensus.PendingRequests;
import io.coxswain.server.peer.LinkFigures;
import io.coxswain.server.timing.Meters;
import io.coxswain.server.timing.PeakLog;
import io.coxswain.server.timing.RunQueueMeter;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// Reads the meters of this member. For the [Tuner]'s lane.
public final class OwnTelemetry {
  private static final double NANOS_PER_MILLI = 1e6;

  private final Meters meters;
  private final Supplier<Map<Long, LinkFigures>> links;
  private final Consumer<Boolean> onSettling;
  private final Settling settling;
  private final PendingRequests<?> writes;
  private final Supplier<Optional<SpaceAlarm>> spaceAlarm;
  private final long startNanos;
  private final PeakLog backlog = new PeakLog(PeakLog.NOISE, Duration.ofMinutes(5));

  /// An index that could have been applied since then.
  private long dueIndex;

  private long dueNanos;

  /// @param onSettling is told in each round whether the member is starting or catching up
  public OwnTelemetry(
      Meters meters,
      Supplier<Map<Long, LinkFigures>> links,
      Consumer<Boolean> onSettling,
      PendingRequests<?> writes,
      Supplier<Optional<SpaceAlarm>> spaceAlarm,
      long startNanos) {
    this.meters = meters;
    this.links = links;
    this.onSettling = onSettling;
    this.settling = new Settling(startNanos);
    this.writes = writes;
    this.spaceAlarm = spaceAlarm;
    this.startNanos = startNanos;
  }

  Meters meters() {
    return meters;
  }

  /// @param queuedNanos how long the question for `status` had waited
  Telemetry.Builder read(RaftStatus status, long queuedNanos, long nowNanos) {
    long applyNanos = applyNanos(status, nowNanos);
    boolean isSettling =
        settling.update(
                nowNanos,
                status.leader() != MemberId.NONE,
                status.installingSnapshot(),
                applyNanos > 0)
            || meters.warmingUp().get();
    onSettling.accept(isSettling);
    meters.settling(isSettling);
    RunQueueMeter runQueue = meters.pauses().runQueue();
    Telemetry.Builder own =
        Telemetry.newBuilder()
            .setSettling(isSettling)
            .setUptimeMillis(TimeUnit.NANOSECONDS.toMillis(nowNanos - startNanos))
            .setDisk(meters.disk().telemetry(nowNanos))
            .setHost(
                meters.host().telemetry(nowNanos).toBuilder()
                    .setRunQueueShare(runQueue.share())
                    .setStoppedShare(runQueue.stoppedShare()))
            .setPauses(meters.pauses().peaks(nowNanos))
            .setContactDelays(meters.contact().delays(nowNanos))
            .setTimerShare(meters.campaigns().timerShare(nowNanos))
            .addAllCampaigns(meters.campaigns().campaigns(nowNanos))
            .addAllStalls(meters.stalls().stalls(nowNanos))
            .setQueues(queues(status, queuedNanos, applyNanos, isSettling, nowNanos));
    new TreeMap<>(links.get()).values().forEach(link -> own.addLinks(link.telemetry()));
    runQueue.waits(nowNanos).ifPresent(own::setCpuWaits);
    spaceAlarm.get().ifPresent(own::setSpaceAlarm);
    return own;
  }

  private long applyNanos(RaftStatus status, long nowNanos) {
    if (status.applied() >= dueIndex || status.installingSnapshot()) {
      dueIndex = Math.min(status.commit(), status.persisted());
      dueNanos = nowNanos;
    }
    return nowNanos - dueNanos;
  }

  private QueueTelemetry queues(
      RaftStatus status, long queuedNanos, long applyNanos, boolean isSettling, long nowNanos) {
    long writeNanos = writes.oldestNanos(nowNanos);
    boolean many = writes.size() >= Findings.MANY_WRITES && status.leader() != MemberId.NONE;
    if (!isSettling) {
      backlog.record(nowNanos, Math.max(Math.max(queuedNanos, applyNanos), many ? writeNanos : 0));
    }
    return QueueTelemetry.newBuilder()
        .setConsensusMillis(queuedNanos / NANOS_PER_MILLI)
        .setApplyMillis(applyNanos / NANOS_PER_MILLI)
        .setWriteMillis(writeNanos / NANOS_PER_MILLI)
        .setWrites(writes.size())
        .setBacklog(backlog.summary(nowNanos))
        .build();
  }
}
