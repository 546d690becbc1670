package io.coxswain.server.contract;

/// Decides the race between proposing a client's write and telling the client to send it to another member. Only one of the two
/// succeeds, so the write is never applied twice. Thread-safe.
public final class WriteClaim {
  private enum State {
    FREE,
    TAKEN,
    WITHDRAWN
  }

  private State state = State.FREE;

  /// Returns whether the write may go to Raft. If so, it cannot be withdrawn.
  public synchronized boolean take() {
    if (state == State.FREE) {
      state = State.TAKEN;
    }
    return state == State.TAKEN;
  }

  /// Raft has neither appended nor forwarded the write.
  public synchronized void release() {
    if (state == State.TAKEN) {
      state = State.FREE;
    }
  }

  /// Returns whether the write has not reached Raft. If so, it never will.
  public synchronized boolean withdraw() {
    if (state == State.FREE) {
      state = State.WITHDRAWN;
    }
    return state == State.WITHDRAWN;
  }
}
