package io.coxswain.raft;

/// Thrown when this member's own state is corrupt. The process must stop, because continuing could
/// lose acknowledged writes or apply uncommitted ones. A peer's message never causes it.
public final class InvariantViolation extends RuntimeException {
  private static final long serialVersionUID = 1L;

  InvariantViolation(String happened, String stateDump) {
    super(
        happened
            + ". This member's state cannot be trusted: stop it, keep its data directory for"
            + " analysis, and replace the member. State: "
            + stateDump);
  }
}
