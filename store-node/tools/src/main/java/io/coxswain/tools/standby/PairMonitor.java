package io.coxswain.tools.standby;

import io.coxswain.api.standby.BootstrapVerdict;
import io.coxswain.api.standby.Obstacle;
import io.coxswain.api.standby.PairState;
import io.coxswain.api.standby.ReplicatorReport;
import io.coxswain.client.Failures;
import io.coxswain.tools.standby.PairTable.Match;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/// Runs the checks that are too slow for every step of the [Replicator]. Only [#report] is thread-safe.
public final class PairMonitor {
  static final Duration INTERVAL = Duration.ofSeconds(10);

  /// The clusters' hashes are compared once per this many checks, which is about hourly.
  static final int CHECKS_PER_COMPARISON = 360;

  private final Pair pair;
  private volatile ReplicatorReport report = ReplicatorReport.getDefaultInstance();

  /// The primary's revision at the previous check.
  private long dueRevision;

  private int checksSinceComparison;

  public PairMonitor(Pair pair) {
    this.pair = pair;
  }

  /// Returns the part of the replicator's report that this monitor fills in.
  ReplicatorReport report() {
    return report;
  }

  /// Checks the pair, and returns the delay until the next check.
  Duration step() throws IOException {
    Optional<Match> following =
        check().filter(match -> match.state() == PairState.FOLLOWING && match.localIsSecond());
    if (following.isPresent()) {
      var _ = SpaceAlarms.disarmIfRepaired(pair);
      if (++checksSinceComparison >= CHECKS_PER_COMPARISON) {
        // If the hash comparison is inconclusive, repeat it after a tenth of the usual interval.
        checksSinceComparison -= CHECKS_PER_COMPARISON / 10;
        if (HistoryCheck.compareHashes(pair, following.get())) {
          checksSinceComparison = 0;
        }
      }
    }
    return INTERVAL;
  }

  private Optional<Match> check() {
    ReplicatorReport.Builder next =
        ReplicatorReport.newBuilder().setBootstrap(BootstrapVerdict.REMOTE_SILENT);
    try {
      next.setBootstrap(PairTable.bootstrapVerdict(pair.describeRemote()));
      next.setRemoteSupportedLevel(TakeoverCheck.supportedLevel(pair.remote()));
      Match match = pair.observe();
      next.setTakeover(TakeoverCheck.run(pair, match, dueRevision));
      dueRevision = match.canReplicate() ? match.first().getRevision() : 0;
      return Optional.of(match);
    } catch (IOException failed) {
      next.getTakeoverBuilder()
          .addObstaclesBuilder()
          .setKind(Obstacle.Kind.UNREACHABLE)
          .setMessage(Failures.describe(failed));
      return Optional.empty();
    } finally {
      pair.memory().lastRemoteStatus().ifPresent(next::setRemote);
      report = next.build();
    }
  }
}
