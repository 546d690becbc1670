package io.coxswain.server.storage.mvcc;

import io.coxswain.server.base.fault.FaultCode;
import io.coxswain.server.base.fault.StoreFault;

/// Creates the fatal error for an inconsistent state store, whose data cannot be trusted.
final class StateDamage {
  private StateDamage() {}

  static StoreFault fault(String problem) {
    return new StoreFault(
        FaultCode.STATE_DAMAGED,
        problem,
        "another process changed the state directory, or the disk returned corrupt data",
        "Remove this member from the cluster and add a fresh one. The other members have its"
            + " data.");
  }
}
