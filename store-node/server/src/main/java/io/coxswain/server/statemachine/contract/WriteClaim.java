package io.coxswain.server.statemachine.contract;

/// Decides the race between proposing a client's write and telling the client to send it to another member. Only one of the two
/// succeeds, so the write is never applied twice. Thread-safe.
public final class WriteClaim {
  private enum State {
    FREE,
    TAKEN,
    WITHDRAWN
  }

  private State state = State.FREE;
  private boolean abandoned;

  /// Claims the write for proposal, which prevents its withdrawal. Returns false if it has already
  /// been withdrawn or abandoned.
  public synchronized boolean tryClaim() {
    if (abandoned) {
      return false;
    }
    if (state == State.FREE) {
      state = State.TAKEN;
    }
    return state == State.TAKEN;
  }

  /// Undoes [#tryClaim()]. Call it only if Raft has neither appended nor forwarded the write.
  public synchronized void release() {
    if (state == State.TAKEN) {
      state = State.FREE;
    }
  }

  /// Records that the client has given up. A write that Raft has accepted may still commit, but it is
  /// not proposed again if a leader change loses it: the client may have sent a newer one by then.
  public synchronized void abandon() {
    abandoned = true;
  }

  /// Withdraws the write, so that it is never proposed. Returns false if it is already claimed.
  public synchronized boolean tryWithdraw() {
    if (state == State.FREE) {
      state = State.WITHDRAWN;
    }
    return state == State.WITHDRAWN;
  }
}
