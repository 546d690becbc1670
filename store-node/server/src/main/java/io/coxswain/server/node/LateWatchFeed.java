package io.coxswain.server.node;

import io.coxswain.server.watch.AppliedRevision;
import io.coxswain.server.watch.WatchFeed;
import java.util.List;

/// Passes on to the watch lane what was applied. That lane reads the state, so it is made after it.
final class LateWatchFeed implements WatchFeed {
  private final Late<WatchFeed> lane = new Late<>("the watch lane");

  /// The lane starts at the current revision, so it misses nothing that was applied before.
  void begin(WatchFeed made) {
    lane.set(made);
  }

  @Override
  public void applied(List<AppliedRevision> revisions) {
    lane.ifThere(made -> made.applied(revisions));
  }

  @Override
  public void restarted(long revision) {
    lane.ifThere(made -> made.restarted(revision));
  }
}
