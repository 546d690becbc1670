package io.coxswain.server.cluster.timing;

import io.coxswain.server.base.world.Clock;
import io.coxswain.server.base.world.HostFiles;
import java.util.concurrent.atomic.AtomicBoolean;

/// The meters of one member.
///
/// @param warmingUp whether the JIT warm-up is running
public record Meters(
    DiskMeter disk,
    PauseMonitor pauses,
    QuorumContactMeter contact,
    HostMeter host,
    CampaignLog campaigns,
    StallLog stalls,
    AtomicBoolean warmingUp) {
  /// Sets whether the member is starting or catching up. Pauses and fsync stalls from that period
  /// are discarded when it ends.
  public void setSettling(boolean settling) {
    pauses.setSettling(settling);
    disk.setSettling(settling);
  }

  /// @param files gives access to `/proc` and `/sys`
  public static Meters of(Clock clock, HostFiles files) {
    PauseMonitor pauses = new PauseMonitor(clock, files);
    pauses.setSettling(true);
    StallLog stalls = new StallLog(pauses::pausedNanos);
    return new Meters(
        new DiskMeter(clock),
        pauses,
        new QuorumContactMeter(clock, stalls),
        new HostMeter(files),
        new CampaignLog(pauses::pausedNanos),
        stalls,
        new AtomicBoolean());
  }
}
