package io.coxswain.server.base.lane;

import io.coxswain.server.base.world.Clock;
import java.util.ArrayList;
import java.util.List;

/// The production implementation of [Lanes]. Each lane has a thread that drains its mailbox and
/// then sleeps until its deadline or the next event. A producer wakes the thread only if it is
/// asleep, or runs the turn itself if the lane allows that.
///
/// The threads are daemons, so they do not keep the process alive after `main` has failed.
public final class ThreadLanes implements Lanes {
  /// Handles an exception thrown by a lane, on the thread that ran the turn. The lane has stopped
  /// and the member cannot safely continue, so the handler must terminate the process.
  @FunctionalInterface
  public interface UncaughtFailure {
    void onFailure(String lane, Throwable failure);
  }

  /// Defers a task until the calling thread has processed its current input. An event loop runs the
  /// task after it has read all its sockets.
  @FunctionalInterface
  public interface CallerScheduler {
    /// Never defers, so a caller runs the lane's turn at once.
    CallerScheduler NONE = _ -> false;

    /// Schedules `task` on the calling thread. Returns false if that thread cannot defer tasks.
    boolean trySchedule(Runnable task);
  }

  private final Clock clock;
  private final CallerScheduler callerScheduler;
  private final UncaughtFailure uncaught;
  private final List<LaneThread<?>> threads = new ArrayList<>();
  private volatile boolean closed;

  public ThreadLanes(Clock clock, UncaughtFailure uncaught, CallerScheduler callerScheduler) {
    this.clock = clock;
    this.callerScheduler = callerScheduler;
    this.uncaught = uncaught;
  }

  @Override
  public synchronized <E> Unstarted<E> createMailbox(String name, Bounds bounds) {
    if (closed) {
      throw new IllegalStateException("lanes are closed, can't open " + name);
    }
    LaneThread<E> lane =
        new LaneThread<>(name, bounds, clock, this::reportFailure, callerScheduler);
    threads.add(lane);
    return lane;
  }

  /// Reports a lane's failure. [LaneStuck] is ignored during shutdown and after another lane has
  /// failed: it is then only a consequence, and the failed lane reports the cause.
  private void reportFailure(String lane, Throwable failure) {
    if (!(failure instanceof LaneStuck) || !(closed || anyLaneFailed())) {
      uncaught.onFailure(lane, failure);
    }
  }

  private synchronized boolean anyLaneFailed() {
    return threads.stream().anyMatch(LaneThread::hasFailed);
  }

  /// Stops the lanes, newest first, so that each stops before the lanes that it sends events to.
  ///
  /// A lane may call this on its own thread, in which case the call does not wait for that thread
  /// to exit. A lane must not call this while it runs on a producer's thread.
  @Override
  public void close() {
    List<LaneThread<?>> stopping;
    synchronized (this) {
      closed = true;
      stopping = List.copyOf(threads.reversed());
      threads.clear();
    }
    stopping.forEach(LaneThread::stop);
    stopping.forEach(LaneThread::join);
  }
}
