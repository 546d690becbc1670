package io.coxswain.tools.standby;

import io.coxswain.api.etcd.HashKVResponse;
import io.coxswain.api.standby.StandbyChange;
import io.coxswain.api.standby.StandbyStatus;
import io.coxswain.tools.standby.PairTable.Match;
import java.io.IOException;
import java.util.Optional;

/// Detects and records that the local standby's data has diverged from its primary's.
final class HistoryCheck {
  private HistoryCheck() {}

  /// Compares the hashes of both clusters at the standby's revision, which reads all their data.
  ///
  /// @return false if a compaction has made the hashes incomparable
  /// @throws Conflict if they differ
  static boolean compareHashes(Pair pair, Match match) throws IOException {
    long revision = match.local().getRevision();
    // The standby's revision was read before the primary's, so the primary's can be lower only if
    // the primary has lost writes.
    requireNoDivergence(match.remote().getRevision() >= revision, pair, match);
    Optional<HashKVResponse> theirs = pair.remote().hash(revision);
    if (theirs.isEmpty()) {
      return false;
    }
    Optional<HashKVResponse> ours = pair.local().hash(revision);
    if (ours.isEmpty() || ours.get().getCompactRevision() != theirs.get().getCompactRevision()) {
      return false;
    }
    requireNoDivergence(ours.get().getHash() == theirs.get().getHash(), pair, match);
    return true;
  }

  /// Records a divergence and throws, unless `historiesMatch` is true.
  ///
  /// @param match the state of both clusters before they were compared
  static void requireNoDivergence(boolean historiesMatch, Pair pair, Match match)
      throws IOException {
    if (historiesMatch) {
      return;
    }
    Match now = pair.readState();
    if (!Pair.isSamePhase(match.local(), now.local())
        || !Pair.isSamePhase(match.remote(), now.remote())) {
      throw new IOException("a cluster changed its role while the data was compared; try again");
    }
    pair.memory().recordDivergence(match.local());
    StandbyStatus standby =
        pair.local()
            .applyChange(
                StandbyChange.newBuilder()
                    .setDiverge(
                        StandbyChange.Diverge.newBuilder()
                            .setPrimary(match.remote().getIncarnation())));
    throw new Conflict(
        PairTable.match(pair.memory().withDivergence(standby), now.remote()).message());
  }
}
