package io.coxswain.tools.standby;

import io.coxswain.api.standby.StandbyState.Role;
import io.coxswain.api.standby.StandbyStatus;
import java.util.Optional;
import java.util.OptionalLong;

/// Holds the remote cluster's last status and highest revision, and any detected divergence, for
/// all threads of the process. Thread-safe.
public final class PairMemory {
  private Optional<StandbyStatus> remote = Optional.empty();
  private long highestRemoteRevision;
  private OptionalLong divergedIncarnation = OptionalLong.empty();

  synchronized void recordRemote(StandbyStatus status) {
    remote = Optional.of(status);
    highestRemoteRevision = Math.max(highestRemoteRevision, status.getRevision());
  }

  synchronized Optional<StandbyStatus> lastRemoteStatus() {
    return remote;
  }

  synchronized long highestRemoteRevision() {
    return highestRemoteRevision;
  }

  synchronized void recordDivergence(StandbyStatus standby) {
    divergedIncarnation = OptionalLong.of(standby.getIncarnation());
  }

  /// Adds a recorded divergence to the status, because a standby below feature level 3 cannot store it.
  synchronized StandbyStatus withDivergence(StandbyStatus local) {
    if (local.getState().getRole() != Role.STANDBY) {
      divergedIncarnation = OptionalLong.empty();
    }
    return divergedIncarnation.equals(OptionalLong.of(local.getIncarnation()))
        ? local.toBuilder().setState(local.getState().toBuilder().setDiverged(true)).build()
        : local;
  }
}
