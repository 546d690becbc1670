package io.coxswain.tools.standby;

import io.coxswain.api.standby.Obstacle;
import io.coxswain.api.standby.PairState;
import io.coxswain.api.standby.StandbyChange;
import io.coxswain.api.standby.StandbyState.Role;
import io.coxswain.api.standby.StandbyStatus;
import io.coxswain.client.Failures;
import io.coxswain.tools.standby.HistoryCheck.Inconclusive;
import io.coxswain.tools.standby.PairTable.Match;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// Makes the local cluster the primary. A promotion that was interrupted continues when it is run again.
public final class Promoter {
  /// The default increase of the revision in a forced promotion.
  public static final long BUMP_REVISION = 1_000_000_000;

  /// The limit on replication steps in one catch-up. A step replays up to 2.5 MiB.
  private static final int CATCH_UP_STEPS_MAX = 100;

  /// The comparison is retried, because a compaction between the two hashes makes them
  /// incomparable.
  private static final int HASH_ATTEMPTS = 5;

  private static final String CHANGED_MEANWHILE =
      "this cluster was promoted or recovered meanwhile; check its status";

  private final Pair pair;
  private final Replicator replicator;
  private final Consumer<String> progress;

  /// @param progress receives each step as a sentence
  public Promoter(Pair pair, Consumer<String> progress) {
    this.pair = pair;
    this.replicator = new Replicator(pair, Optional.empty());
    this.progress = progress;
  }

  /// Performs a planned switchover, which loses no writes.
  public void switchOver() throws IOException {
    StandbyStatus standby = pair.local().describe();
    if (PairTable.isPrimary(standby)) {
      progress.accept("This cluster is already the primary.");
      return;
    }
    Match match = readPairState(standby);
    if (!match.canReplicate() || !match.localIsSecond()) {
      throw new Conflict(match.message());
    }
    if (PairTable.isPrimary(match.remote())) {
      warnOf(TakeoverCheck.publishedObstacles(match));
      requireReadyForPromotion(match);
      compareData();
      catchUp();
      // Check again, because comparing the data can take minutes.
      match = readPairState(pair.local().describe());
      requireReadyForPromotion(match);
    }
    try {
      demoteAndPromote(standby, match.remote());
    } catch (IOException failed) {
      throw new IOException(
          "the switchover is incomplete, and both clusters may reject writes: %s. Promote this cluster again. If one cluster stays down, promote the other with --force."
              .formatted(Failures.describe(failed)),
          failed);
    }
    progress.accept("This cluster is the primary. The other one is its standby.");
  }

  /// Fails unless the standby could take over now. It works in either site, and changes nothing.
  public void dryRun() throws IOException {
    Match match = readPairState(pair.local().describe());
    warnOf(TakeoverCheck.publishedObstacles(match));
    requireReadyForPromotion(match);
    progress.accept("The standby could take over now: %s.".formatted(match.message()));
  }

  private Match readPairState(StandbyStatus local) throws IOException {
    try {
      return pair.readState(local);
    } catch (IOException unreachable) {
      throw new IOException(
          "a planned switchover needs both clusters: %s. Nothing was changed. If the primary is lost, add --force."
              .formatted(Failures.describe(unreachable)),
          unreachable);
    }
  }

  private void warnOf(List<Obstacle> obstacles) {
    obstacles.forEach(obstacle -> progress.accept("WARNING: %s.".formatted(obstacle.getMessage())));
  }

  private void requireReadyForPromotion(Match match) throws IOException {
    List<String> obstacles =
        TakeoverCheck.run(pair, match, 0).getObstaclesList().stream()
            .map(Obstacle::getMessage)
            .toList();
    if (!obstacles.isEmpty()) {
      throw new Conflict(
          "the standby cannot take over: %s. Nothing was changed."
              .formatted(String.join(". Also, ", obstacles)));
    }
  }

  /// Compares the hashes of both clusters. Hashing reads all data, so this runs while the primary
  /// still accepts writes.
  private void compareData() throws IOException {
    progress.accept("Comparing the data of both clusters.");
    for (int attempt = 1; ; attempt++) {
      catchUp();
      Match match = pair.readState();
      if (!match.canReplicate() || !match.localIsSecond()) {
        throw new Conflict(match.message());
      }
      Optional<Inconclusive> unknown =
          replicator.hashesMatched() ? Optional.empty() : HistoryCheck.compareHashes(pair, match);
      if (unknown.isEmpty()) {
        return;
      }
      // A missing majority is retried once, because a voter that has just compacted the revision
      // reports no hash.
      if (attempt == HASH_ATTEMPTS || (unknown.get() != Inconclusive.COMPACTED && attempt > 1)) {
        throw new IOException(
            "it is unknown whether both clusters have the same data: %s. Nothing was changed."
                .formatted(unknown.get().message));
      }
    }
  }

  private void catchUp() throws IOException {
    for (int step = 0; step < CATCH_UP_STEPS_MAX; step++) {
      if (replicator.step() == Replicator.Progress.CURRENT) {
        return;
      }
    }
    throw new IOException(
        "the standby is still behind its primary; wait until its lag is small, and try again");
  }

  private void demoteAndPromote(StandbyStatus standby, StandbyStatus primary) throws IOException {
    StandbyStatus demoted =
        pair.remote()
            .applyChange(
                Epochs.changeOf(primary)
                    .setDemote(
                        StandbyChange.Demote.newBuilder().setSuccessor(standby.getIncarnation())));
    progress.accept("The primary has stopped accepting writes.");
    catchUp();
    StandbyStatus promoted =
        pair.local()
            .applyChange(
                StandbyChange.newBuilder().setPromote(StandbyChange.Promote.getDefaultInstance()));
    if (promoted.getState().getRole() != Role.PRIMARY) {
      throw new Conflict(
          "this cluster is %s, and the other is %s"
              .formatted(promoted.getState().getRole(), demoted.getState().getRole()));
    }
  }

  /// Promotes the local cluster without the primary's cooperation. Writes that the local cluster
  /// has not replayed are lost.
  ///
  /// @param bumpRevision added to the highest known revision of either cluster
  /// @param unfence whether to allow the promotion of a fenced cluster
  public void forcePromotion(long bumpRevision, boolean unfence) throws IOException {
    StandbyStatus local = pair.local().describe();
    Optional<StandbyStatus> remote = pair.remote().describeWithShortTimeout();
    if (remote.isPresent()) {
      pair.memory().recordRemote(remote.get());
      Match match = PairTable.match(local, remote.get());
      if (match.forbidsForcedPromotion()) {
        throw new Conflict(
            "this cluster was not promoted, because its successor responds: " + match.message());
      }
      if (match.state() == PairState.ATTACHING && match.localIsSecond()) {
        // Attach to the remote primary first, so that the forced promotion counts as later than
        // that primary's own promotion.
        replicator.attachToPrimary(match);
      }
    }
    if (PairTable.isPrimary(local)) {
      progress.accept("This cluster is already the primary.");
    } else {
      applyForcedPromotion(local, bumpRevision, unfence);
    }
    fenceRemoteAndReport();
  }

  private void applyForcedPromotion(StandbyStatus local, long bumpRevision, boolean unfence)
      throws IOException {
    if (PairTable.isFenced(local) && !unfence) {
      throw unfenceRequiredError();
    }
    long bump = highestKnownRevision(local) - local.getRevision() + bumpRevision;
    StandbyStatus promoted =
        pair.local()
            .applyChange(
                Epochs.changeOf(local)
                    .setForce(
                        StandbyChange.Force.newBuilder()
                            .setBumpRevision(bump)
                            .setUnlessFenced(!PairTable.isFenced(local))));
    if (!PairTable.isPrimary(promoted)) {
      throw PairTable.isFenced(promoted)
          ? unfenceRequiredError()
          : new IOException(CHANGED_MEANWHILE);
    }
    progress.accept(
        "This cluster is the primary, at revision %d. It lacks the other cluster's writes after revision %d."
            .formatted(promoted.getRevision(), promoted.getState().getPromotion().getRevision()));
  }

  private static Conflict unfenceRequiredError() {
    return new Conflict(
        "this cluster is fenced, and lacks all writes of its successor. Nothing was changed. If the"
            + " successor is lost permanently, run standby promote --force --unfence.");
  }

  private long highestKnownRevision(StandbyStatus local) {
    // Below feature level 3, a fenced cluster does not record its successor's revision. Assume that
    // the successor used the default revision bump.
    long successor =
        PairTable.isFenced(local) && !local.getState().hasFence()
            ? local.getRevision() + BUMP_REVISION
            : local.getState().getFence().getSuccessorRevision();
    return Math.max(
        Math.max(local.getRevision(), successor), pair.memory().highestRemoteRevision());
  }

  private void fenceRemoteAndReport() {
    try {
      warnOf(TakeoverCheck.checkAfterForcedPromotion(pair));
      Match match = replicator.reconcileRoles();
      if (match.isLocalSolePrimary() && match.state() == PairState.FENCED) {
        progress.accept(
            "The other cluster is fenced. The command lost-writes lists its extra writes.");
      } else if (!match.canReplicate()) {
        progress.accept("WARNING: the other cluster is not fenced: %s.".formatted(match.message()));
      }
    } catch (IOException unreachable) {
      progress.accept(
          "WARNING: the other cluster is not fenced and may still accept writes: %s. Keep clients away from it. It is fenced when either site's replicator reaches the other site."
              .formatted(Failures.describe(unreachable)));
    }
  }

  /// Resolves a conflict of two primaries in favor of the remote one.
  public void fenceLocal() throws IOException {
    Match match = pair.readState();
    if (!PairTable.isFenced(match.local())) {
      if (match.state() != PairState.TWO_PRIMARIES) {
        throw new Conflict(
            "only one of two conflicting primaries can be fenced, but %s. Nothing was changed."
                .formatted(match.message()));
      }
      if (!PairTable.isFenced(
          pair.local().applyChange(Pair.fenceRequest(match.local(), match.remote())))) {
        throw new IOException(CHANGED_MEANWHILE);
      }
    }
    progress.accept("This cluster is fenced. Restart its clients against the other cluster.");
  }
}
