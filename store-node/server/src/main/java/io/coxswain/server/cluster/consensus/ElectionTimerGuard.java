package io.coxswain.server.cluster.consensus;

/// Prevents needless elections after a process pause. A member resumes with overdue timers and with
/// unread heartbeats in its sockets. The guard delays a late timer, meaning one that fires well
/// after its deadline, until the sockets are read, so that a follower does not campaign against a
/// healthy leader.
///
/// A deadline that was already due when it was set does not count as late. This happens when the
/// leader is known to be down, or has told this member to campaign. Confined to the consensus lane.
final class ElectionTimerGuard {
  /// A timer is delayed if it fires at least this late, which exceeds the normal scheduling delay
  /// on a busy host.
  static final long LATE_NANOS = 20_000_000L;

  /// The longest delay. After it, the timer fires even if the sockets have not been read.
  static final long READING_NANOS_MAX = 50_000_000L;

  private static final long NONE = Long.MAX_VALUE;

  private final Runnable readPeers;
  private boolean reading;
  private long readingUntilNanos;

  /// The current deadline. `setAtNanos` is the time at which it was set.
  private long currentDeadlineNanos = NONE;

  private long setAtNanos;

  /// The last deadline that was delayed. Each deadline is delayed at most once.
  private long delayedDeadlineNanos = NONE;

  /// @param readPeers starts reading the peers' sockets; [#onPeerSocketsRead()] reports completion
  ElectionTimerGuard(Runnable readPeers) {
    this.readPeers = readPeers;
  }

  /// Sets the next deadline, which the Raft core computed at `computedAtNanos`. A deadline that is
  /// already due when it is set normally does not count as late. The exception is when the previous
  /// deadline was late at that time too, which shows that the process was paused.
  void setDeadline(long deadlineNanos, long computedAtNanos) {
    if (deadlineNanos != currentDeadlineNanos) {
      boolean missedDuringPause =
          currentDeadlineNanos != NONE && computedAtNanos - currentDeadlineNanos >= LATE_NANOS;
      currentDeadlineNanos = deadlineNanos;
      if (!missedDuringPause) {
        setAtNanos = computedAtNanos;
      }
    }
  }

  /// Whether the deadline has passed and is not being delayed. Starts a delay if the timer is late.
  boolean shouldFire(long nowNanos) {
    return currentDeadlineNanos != NONE
        && nowNanos - currentDeadlineNanos >= 0
        && !delayIfLate(nowNanos);
  }

  private boolean delayIfLate(long nowNanos) {
    long deadlineNanos = currentDeadlineNanos;
    if (reading && nowNanos - readingUntilNanos >= 0) {
      reading = false;
    }
    boolean late = nowNanos - deadlineNanos >= LATE_NANOS && nowNanos - setAtNanos >= LATE_NANOS;
    if (!reading && late && deadlineNanos != delayedDeadlineNanos) {
      delayedDeadlineNanos = deadlineNanos;
      reading = true;
      readingUntilNanos = nowNanos + READING_NANOS_MAX;
      readPeers.run();
    }
    return reading;
  }

  /// Ends the delay, because the messages in the sockets have been delivered to the lane.
  void onPeerSocketsRead() {
    reading = false;
  }

  /// Returns when to check the timer next. During a delay, that is normally the end of the delay.
  /// If a received message has moved the deadline beyond that, it is the deadline.
  long nextCheckNanos() {
    boolean heldBack =
        reading && currentDeadlineNanos != NONE && currentDeadlineNanos - readingUntilNanos < 0;
    return heldBack ? readingUntilNanos : currentDeadlineNanos;
  }
}
