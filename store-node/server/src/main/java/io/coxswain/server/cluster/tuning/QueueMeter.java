package io.coxswain.server.cluster.tuning;

import io.coxswain.api.telemetry.QueueTelemetry;
import io.coxswain.diagnosis.Findings;
import io.coxswain.raft.RaftStatus;
import io.coxswain.server.cluster.consensus.PendingRequests;
import io.coxswain.server.cluster.timing.PeakLog;
import io.coxswain.server.limits.fairness.WriteScheduler;
import java.time.Duration;

/// Measures how long work waits in this member's queues. Confined to the [Tuner]'s lane.
///
/// A write waits first to be proposed, and then to be applied. Rate-limited writes do not count,
/// because they wait even when the member has spare capacity.
public final class QueueMeter {
  private final WriteScheduler scheduler;
  private final PendingRequests<?> proposed;
  private final PeakLog backlog = new PeakLog(PeakLog.NOISE, Duration.ofMinutes(5));

  /// The log index that is used to measure apply lag. Its entry has been ready to apply since
  /// `dueNanos`.
  private long dueIndex;

  private long dueNanos;

  public QueueMeter(WriteScheduler scheduler, PendingRequests<?> proposed) {
    this.scheduler = scheduler;
    this.proposed = proposed;
  }

  /// How long committed entries have waited to be applied. Call it once per round.
  long measureApplyLagNanos(RaftStatus status, long nowNanos) {
    if (status.applied() >= dueIndex || status.installingSnapshot()) {
      dueIndex = Math.min(status.commit(), status.persisted());
      dueNanos = nowNanos;
    }
    return nowNanos - dueNanos;
  }

  QueueTelemetry readTelemetry(
      boolean hasLeader, long queuedNanos, long applyNanos, boolean isSettling, long nowNanos) {
    long writeNanos = Math.max(scheduler.oldestWaitNanos(), proposed.longestWaitNanos(nowNanos));
    int writes = scheduler.queueLength() + proposed.size();
    boolean many = writes >= Findings.MANY_WRITES && hasLeader;
    if (!isSettling) {
      backlog.record(nowNanos, Math.max(Math.max(queuedNanos, applyNanos), many ? writeNanos : 0));
    }
    return QueueTelemetry.newBuilder()
        .setConsensusMillis(queuedNanos / 1e6)
        .setApplyMillis(applyNanos / 1e6)
        .setWriteMillis(writeNanos / 1e6)
        .setWrites(writes)
        .setBacklog(backlog.summary(nowNanos))
        .build();
  }
}
