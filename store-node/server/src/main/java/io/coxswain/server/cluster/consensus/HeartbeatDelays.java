package io.coxswain.server.cluster.consensus;

import io.coxswain.raft.Message;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;

/// Counts heartbeats that are sent more than two intervals after the previous one to the same
/// member in the same term. etcd reports these as not sent on time. Only the consensus lane records
/// heartbeats. Any thread may read the count.
public final class HeartbeatDelays {
  private static final int INTERVALS_MAX = 2;

  private final Map<Long, Last> lastTo = new HashMap<>();
  private final LongAdder late = new LongAdder();

  private record Last(long term, long nanos) {}

  public void recordSent(Message.Heartbeat heartbeat, long nowNanos) {
    Last last = lastTo.put(heartbeat.to(), new Last(heartbeat.term(), nowNanos));
    if (last != null
        && last.term == heartbeat.term()
        && nowNanos - last.nanos > INTERVALS_MAX * heartbeat.timing().heartbeatNanos()) {
      late.increment();
    }
  }

  public long lateCount() {
    return late.sum();
  }
}
