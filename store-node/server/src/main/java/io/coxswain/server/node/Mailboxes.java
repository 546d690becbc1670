package io.coxswain.server.node;

import io.coxswain.server.consensus.ConsensusEvent;
import io.coxswain.server.lane.Lanes;
import io.coxswain.server.lease.Lessor;
import io.coxswain.server.monitor.AutoCompactor;
import io.coxswain.server.monitor.ClusterMonitor;
import io.coxswain.server.monitor.CorruptionChecker;
import io.coxswain.server.monitor.DiskSpaceMonitor;
import io.coxswain.server.state.ApplierEvent;
import io.coxswain.server.state.StateFlusher;
import io.coxswain.server.tuning.Tuner;
import io.coxswain.server.wal.LogCommand;
import io.coxswain.server.watch.WatchLane;

/// The mailboxes of all lanes of a member. They are there before the lanes, which offer to each other in circles.
public record Mailboxes(
    Lanes.Unstarted<Lessor.Event> lessor,
    Lanes.Unstarted<WatchLane.Wake> watch,
    Lanes.Unstarted<LogCommand> log,
    Lanes.Unstarted<StateFlusher.Task> flusher,
    Lanes.Unstarted<AutoCompactor.Event> compactor,
    Lanes.Unstarted<DiskSpaceMonitor.Event> space,
    Lanes.Unstarted<CorruptionChecker.Event> corruption,
    Lanes.Unstarted<ClusterMonitor.Event> monitor,
    Lanes.Unstarted<ApplierEvent> applier,
    Lanes.Unstarted<Void> pauses,
    Lanes.Unstarted<Tuner.Event> tuner,
    Lanes.Unstarted<ConsensusEvent> consensus) {
  /// Enough that only a stuck lane fills it.
  private static final Lanes.Bounds BOUNDS = new Lanes.Bounds(1 << 16, 1 << 16, 512);

  private static final Lanes.Bounds FEW = new Lanes.Bounds(32, 4, 32);

  public static Mailboxes of(Lanes lanes) {
    return new Mailboxes(
        lanes.mailbox("lessor", BOUNDS),
        lanes.mailbox("watch", BOUNDS),
        lanes.mailbox("wal", BOUNDS),
        lanes.mailbox("flusher", BOUNDS),
        lanes.mailbox("compactor", BOUNDS),
        lanes.mailbox("disk-space", BOUNDS),
        lanes.mailbox("corruption", BOUNDS),
        lanes.mailbox("monitor", BOUNDS),
        lanes.mailbox("applier", BOUNDS),
        lanes.mailbox("pauses", FEW),
        lanes.mailbox("tuner", FEW),
        lanes.mailbox("consensus", BOUNDS));
  }
}
