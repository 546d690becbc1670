package io.coxswain.tools.standby;

import io.coxswain.api.etcd.HashKVResponse;
import io.coxswain.api.standby.StandbyChange;
import io.coxswain.api.standby.StandbyState.Role;
import io.coxswain.api.standby.StandbyStatus;
import io.coxswain.client.Failures;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Consumer;

/// Makes the local cluster the primary. A promotion that was interrupted continues when it is run again.
public final class Promoter {
  /// The default increase of the revision in a forced promotion.
  public static final long BUMP_REVISION = 1_000_000_000;

  /// The limit on replication steps in one catch-up. A step replays up to 256 KiB.
  private static final int CATCH_UP_STEPS_MAX = 1000;

  /// The comparison is retried, because a compaction between the two hashes makes them
  /// incomparable.
  private static final int HASH_ATTEMPTS = 5;

  private final Cluster local;
  private final Cluster remote;
  private final Replicator replicator;
  private final Consumer<String> progress;

  /// @param progress receives each step as a sentence
  public Promoter(Cluster local, Cluster remote, Consumer<String> progress) {
    this.local = local;
    this.remote = remote;
    this.replicator = new Replicator(local, remote, Optional.empty());
    this.progress = progress;
  }

  /// A planned switchover, which loses nothing.
  public void switchOver() throws IOException {
    StandbyStatus standby = local.describe();
    if (standby.getState().getRole() == Role.PRIMARY) {
      progress.accept("This cluster is already the primary.");
      return;
    }
    StandbyStatus primary = checkPair(standby);
    if (primary.getState().getRole() == Role.PRIMARY) {
      compareData();
      catchUp();
    }
    try {
      demoteAndPromote(standby);
    } catch (IOException failed) {
      throw new IOException(
          "the switchover is incomplete, and both clusters may reject writes: %s. Promote this cluster again. If one cluster stays down, promote the other with --force."
              .formatted(Failures.describe(failed)),
          failed);
    }
    progress.accept("This cluster is the primary. The other one is its standby.");
  }

  /// Checks that both clusters allow a switchover, and returns the status of the primary.
  private StandbyStatus checkPair(StandbyStatus standby) throws IOException {
    if (standby.getState().getRole() == Role.FENCED) {
      throw new Conflict("this cluster is fenced and cannot take over; " + Conflict.SEED_AGAIN);
    }
    if (standby.getIncarnation() == 0) {
      throw new IOException("this cluster has just started; try again when all its members run");
    }
    StandbyStatus primary;
    try {
      primary = remote.describe();
    } catch (IOException unreachable) {
      throw new IOException(
          "a planned switchover needs the primary: %s. Nothing was changed. If the primary is lost, add --force."
              .formatted(Failures.describe(unreachable)),
          unreachable);
    }
    if (!Replicator.isStandbyOf(standby, primary)) {
      throw Conflict.notPrimaryOf(standby, primary);
    }
    Role role = primary.getState().getRole();
    if (role == Role.FENCED || primary.getState().getPromotion().getMustFence()) {
      throw new Conflict("a forced promotion has separated the clusters; " + Conflict.SEED_AGAIN);
    }
    if (Incarnations.findEnded(standby, primary.getState().getPrimary().getIncarnation())
        .isPresent()) {
      throw Conflict.recoveredSuccessor();
    }
    if (role == Role.STANDBY
        && (!Replicator.isStandbyOf(primary, standby)
            || primary.getState().getPrimary().getIndex() != 0)) {
      throw new Conflict(
          "the other cluster is taking over; finish its promotion before you switch back");
    }
    return primary;
  }

  /// Compares the hashes of both clusters. Hashing reads all data, so this runs while the primary
  /// still accepts writes.
  private void compareData() throws IOException {
    progress.accept("Comparing the data of both clusters.");
    for (int attempt = 0; attempt < HASH_ATTEMPTS; attempt++) {
      catchUp();
      long revision = replicator.status().getRevision();
      Optional<HashKVResponse> ours = local.hash(revision);
      Optional<HashKVResponse> theirs = remote.hash(revision);
      if (ours.isPresent()
          && theirs.isPresent()
          && ours.get().getCompactRevision() == theirs.get().getCompactRevision()) {
        if (ours.get().getHash() == theirs.get().getHash()) {
          return;
        }
        throw new Conflict(
            "the clusters differ at revision %d, so nothing was changed; %s"
                .formatted(revision, Conflict.SEED_AGAIN));
      }
    }
    throw new IOException(
        "the primary was compacted during each of %d comparisons, so nothing was changed; compact less often, and try again"
            .formatted(HASH_ATTEMPTS));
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

  private void demoteAndPromote(StandbyStatus standby) throws IOException {
    StandbyStatus demoted =
        remote.change(
            StandbyChange.newBuilder()
                .setDemote(
                    StandbyChange.Demote.newBuilder().setSuccessor(standby.getIncarnation())));
    progress.accept("The primary has stopped accepting writes.");
    catchUp();
    StandbyStatus promoted =
        local.change(
            StandbyChange.newBuilder().setPromote(StandbyChange.Promote.getDefaultInstance()));
    if (promoted.getState().getRole() != Role.PRIMARY) {
      throw new Conflict(
          "this cluster is %s, and the other is %s"
              .formatted(promoted.getState().getRole(), demoted.getState().getRole()));
    }
  }

  /// Promotes without the primary. Its writes that were not replayed are lost.
  public void forcePromotion(long bumpRevision) throws IOException {
    if (local.describe().getState().getRole() == Role.PRIMARY) {
      progress.accept("This cluster is already the primary.");
    } else {
      StandbyStatus promoted =
          local.change(
              StandbyChange.newBuilder()
                  .setForce(StandbyChange.Force.newBuilder().setBumpRevision(bumpRevision)));
      progress.accept(
          "This cluster is the primary, at revision %d. It lacks the other cluster's writes after revision %d."
              .formatted(promoted.getRevision(), promoted.getState().getPromotion().getRevision()));
    }
    try {
      var _ = replicator.step();
      if (replicator.status().getState().getPromotion().getForced()) {
        progress.accept(
            "The other cluster is fenced. The command lost-writes lists its extra writes.");
      }
    } catch (IOException unreachable) {
      progress.accept(
          "WARNING: the other cluster is not fenced and may still accept writes: %s. Keep clients away from it. The replicator fences it when it can be reached."
              .formatted(Failures.describe(unreachable)));
    }
  }
}
