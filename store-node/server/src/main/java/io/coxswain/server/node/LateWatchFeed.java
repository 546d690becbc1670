package io.coxswain.server.node;

import io.coxswain.server.watch.AppliedRevision;
import io.coxswain.server.watch.WatchFeed;
import java.util.List;

/// Forwards applied revisions to the watch lane. The indirection is needed because that lane
/// depends on the state, and so is created after it.
final class LateWatchFeed implements WatchFeed {
  private final Late<WatchFeed> lane = new Late<>("the watch lane");

  /// Connects the watch lane. It starts at the current revision, so it does not need earlier
  /// events.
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
