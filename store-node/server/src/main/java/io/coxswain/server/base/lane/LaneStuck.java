package io.coxswain.server.base.lane;

/// Thrown when a lane's mailbox rejects an event that must not be lost.
public final class LaneStuck extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private LaneStuck(String lane) {
    super("%s is not accepting work: it is stuck or has stopped".formatted(lane));
  }

  /// @param accepted whether the lane's mailbox accepted the event
  public static void requireAccepted(boolean accepted, String lane) {
    if (!accepted) {
      throw new LaneStuck(lane);
    }
  }
}
