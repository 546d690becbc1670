package io.coxswain.tools.standby;

import io.coxswain.api.standby.StandbyStatus;
import java.io.IOException;

/// The clusters are in a state that retrying does not change. The message says what a person has to do.
final class Conflict extends IOException {
  static final String SEED_AGAIN =
      "restore the standby again from a new snapshot of the primary (docs/standby.md)";

  Conflict(String message) {
    super(message);
  }

  static Conflict otherCluster() {
    return new Conflict(
        "the remote endpoints do not belong to this cluster's primary or standby; correct"
            + " --remote-endpoints, or if the primary was restored, "
            + SEED_AGAIN);
  }

  /// Explains why a standby cannot follow the remote cluster.
  static Conflict notPrimaryOf(StandbyStatus standby, StandbyStatus remote) {
    return Incarnations.findEnded(remote, standby.getState().getPrimary().getIncarnation())
        .map(ended ->
            new Conflict(
                "the primary's history differs from the standby's, because a quorum recovery continued it from revision %d, and the standby is at revision %d; to keep the standby's data, promote it with --force; otherwise %s"
                    .formatted(ended.getRevision(), standby.getRevision(), SEED_AGAIN)))
        .orElseGet(Conflict::otherCluster);
  }

  /// The error for a quorum recovery during a switchover. The recovery may have lost the promotion
  /// and later writes, which the other cluster may still have.
  static Conflict recoveredSuccessor() {
    return new Conflict(
        "this cluster had a quorum recovery after its primary had stopped for a switchover;"
            + " promote the cluster that has the higher revision with --force");
  }
}
