package io.coxswain.server.cluster.monitor;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.coxswain.api.telemetry.Assessment;
import io.coxswain.api.telemetry.TimingPolicy;
import io.coxswain.raft.Timing;
import io.coxswain.server.base.disk.AtomicFile;
import io.coxswain.server.base.disk.DataLayout;
import io.coxswain.server.base.world.Disk;
import io.coxswain.server.cluster.consensus.RequestProposer;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/// Applies a change of `--heartbeat-interval` and `--election-timeout` to the whole cluster.
///
/// A member proposes its flags only if they differ from those that it last applied, which it keeps
/// in a file. Members with different flags therefore do not overwrite each other in turn, and a
/// restart does not undo `Admin.SetTiming`. Confined to the [ClusterMonitor]'s lane.
public final class TimingFlags {
  private static final Logger LOG = LoggerFactory.getLogger(TimingFlags.class);

  /// The default flags, which a missing file stands for.
  private static final String DEFAULTS = "100/1000 ms";

  /// The file's content under `--tempo=auto`, so that turning tuning off counts as a change.
  private static final String AUTOMATIC = "auto";

  private final Timing configured;
  private final String flags;
  private final AtomicFile lastApplied;
  private final RequestProposer requests;
  private final Supplier<Assessment> assessment;
  private CompletableFuture<?> proposal = CompletableFuture.completedFuture(null);
  private boolean changed;
  private boolean finished;

  public TimingFlags(
      Timing configured,
      boolean automatic,
      Disk disk,
      RequestProposer requests,
      Supplier<Assessment> assessment) {
    this.configured = configured;
    this.flags = automatic ? AUTOMATIC : format(configured);
    this.lastApplied = new AtomicFile(disk, DataLayout.MEMBER, "timing-flags");
    this.requests = requests;
    this.assessment = assessment;
  }

  /// Compares the flags with those that this member last applied. Called once, at startup.
  ///
  /// @param newCluster whether this start bootstraps a cluster, whose first leader sets the timeouts
  public void detectChange(boolean newCluster) {
    try {
      changed = !flags.equals(lastApplied.exists() ? lastApplied.readText() : DEFAULTS);
    } catch (IOException unreadable) {
      changed = true;
    }
    if (newCluster || flags.equals(AUTOMATIC)) {
      markApplied();
    }
  }

  /// Returns the flags' timeouts with the epoch that follows `current`.
  Timing nextTiming(Timing current) {
    return new Timing(
        current.epoch() + 1,
        configured.heartbeatNanos(),
        configured.electionNanos(),
        configured.jitterNanos());
  }

  /// Proposes changed flags, or logs why the cluster uses other timeouts. Waits for an assessment
  /// from the leader of `term`, because that carries the cluster's timing policy.
  void applyChange(Timing current, long term) {
    Assessment latest = assessment.get();
    if (finished
        || !proposal.isDone()
        || current.epoch() == 0
        || latest.getTerm() != term
        || latest.getEpoch() != current.epoch()) {
      return;
    }
    TimingPolicy policy = latest.getPolicy();
    if (format(current).equals(format(configured))) {
      markApplied();
      finished = true;
    } else if (policy.getAutomatic()) {
      skipFlags(current, "automatic tuning sets the timeouts; --tempo=observe turns it off");
    } else if (policy.getVersion() > 0) {
      skipFlags(current, "spec.timing or Admin.SetTimingPolicy has set a timing policy");
    } else if (!changed) {
      skipFlags(current, "another member's flags or Admin.SetTiming set the timeouts later");
    } else {
      LOG.atInfo()
          .addKeyValue("flags", flags)
          .addKeyValue("before", format(current))
          .log("applying --heartbeat-interval and --election-timeout to the cluster");
      proposal = requests.proposeTiming(nextTiming(current));
    }
  }

  private void skipFlags(Timing current, String reason) {
    finished = true;
    LOG.atLevel(format(configured).equals(DEFAULTS) ? Level.INFO : Level.WARN)
        .addKeyValue("flags", format(configured))
        .addKeyValue("in-force", format(current))
        .addKeyValue("reason", reason)
        .log("the cluster does not use this member's --heartbeat-interval and --election-timeout");
  }

  private void markApplied() {
    if (!changed) {
      return;
    }
    changed = false;
    try {
      lastApplied.replace(flags);
    } catch (IOException failure) {
      LOG.atWarn()
          .addKeyValue("reason", failure.getMessage())
          .log("failed to record the timeout flags; the next start applies them again");
    }
  }

  private static String format(Timing timing) {
    return NANOSECONDS.toMillis(timing.heartbeatNanos())
        + "/"
        + NANOSECONDS.toMillis(timing.electionNanos())
        + " ms";
  }
}
