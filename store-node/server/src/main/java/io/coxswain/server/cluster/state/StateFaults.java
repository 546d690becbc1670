package io.coxswain.server.cluster.state;

import io.coxswain.server.base.fault.FaultCode;
import io.coxswain.server.base.fault.FileFailures;
import io.coxswain.server.base.fault.StoreFault;
import io.coxswain.server.base.world.StateStore;

/// The fatal errors for a state store that cannot be read.
public final class StateFaults {
  private StateFaults() {}

  /// The fault for a corrupt store. The operator deletes the volume of a member that exits with it.
  public static StoreFault corruptStoreFault(StateStore.Damaged damage) {
    return new StoreFault(
        FaultCode.STATE_DAMAGED,
        "This member's state store is damaged",
        String.valueOf(damage.getMessage()),
        "If the other members form a quorum, remove this one and add a new one with an empty data"
            + " directory. Otherwise keep the directory and restart the member, which serves what"
            + " it can; see docs/errors.md.",
        damage);
  }

  static StoreFault openFailedFault(String directory, Exception failure) {
    return StateStore.Damaged.findIn(failure)
        .map(StateFaults::corruptStoreFault)
        .orElseGet(() ->
            new StoreFault(
                FaultCode.DATA_DIR_UNUSABLE,
                "The state store in %s cannot be opened".formatted(directory),
                "of an I/O error: " + FileFailures.describe(failure),
                "No data is lost. Check the owner of the files, the mount, the disk and the limits"
                    + " of the process, then restart the member.",
                failure));
  }
}
