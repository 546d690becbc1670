package io.coxswain.server.base.lane;

import io.coxswain.server.base.world.Clock;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/// A lane with its thread and its mailbox.
///
/// If [Lane#runsOnCallerThread()] is true and the lane's thread sleeps, the thread that offers an event
/// runs the turn. An urgent event runs at once. An ordinary event waits until the caller has
/// processed its current input, so that one turn handles the whole batch. The caller runs only one
/// turn, and leaves remaining events to the lane's own thread.
final class LaneThread<E> implements Lanes.Unstarted<E> {
  private final Lanes.Bounds bounds;
  private final BoundedQueue<E> ordinary;
  private final BoundedQueue<E> urgent;
  private final Clock clock;
  private final ThreadLanes.UncaughtFailure uncaught;
  private final ThreadLanes.CallerScheduler callerScheduler;
  private final String name;
  private final Baton baton = new Baton();

  /// The lane, or a no-op placeholder before `start`. The placeholder never runs, because until
  /// then the [Baton] belongs to the lane's unstarted thread.
  private Lane<E> lane = _ -> {};

  /// When the sleeping thread will wake by itself.
  private volatile long wakeAtNanos = Long.MAX_VALUE;

  /// Whether `offerDeferred` was ever called. If so, the lane runs one more turn when it is
  /// stopped, to handle events that are still queued.
  private volatile boolean hasDeferred;

  private volatile boolean stopped;
  private volatile @Nullable Throwable failure;
  private volatile @Nullable Thread thread;

  LaneThread(
      String name,
      Lanes.Bounds bounds,
      Clock clock,
      ThreadLanes.UncaughtFailure uncaught,
      ThreadLanes.CallerScheduler callerScheduler) {
    this.bounds = bounds;
    this.ordinary = new BoundedQueue<>(bounds.waitingMax());
    this.urgent = new BoundedQueue<>(bounds.urgentMax());
    this.clock = clock;
    this.uncaught = uncaught;
    this.callerScheduler = callerScheduler;
    this.name = name;
  }

  @Override
  public void start(Lane<E> newLane) {
    lane = newLane;
    Thread laneThread = Thread.ofPlatform().name(name).daemon(true).unstarted(this::run);
    thread = laneThread;
    laneThread.start();
  }

  @Override
  public boolean offer(E event) {
    if (!enqueueUnlessStopped(ordinary, event)) {
      return false;
    }
    if (!lane.runsOnCallerThread()) {
      wake();
    } else if (baton.tryReserve() && !callerScheduler.trySchedule(this::runReservedTurn)) {
      runReservedTurn();
    }
    return true;
  }

  @Override
  public boolean offerDeferred(E event) {
    hasDeferred = true;
    if (!enqueueUnlessStopped(ordinary, event)) {
      return false;
    }
    // No wake-up is lost, because the thread checks the queue again after it sets wakeAtNanos.
    if (wakeAtNanos == Long.MAX_VALUE) {
      wake();
    }
    return true;
  }

  @Override
  public boolean offerUrgent(E event) {
    if (!enqueueUnlessStopped(urgent, event)) {
      return false;
    }
    if (!lane.runsOnCallerThread()) {
      wake();
    } else if (baton.tryAcquire()) {
      runTurnOnCaller();
    }
    return true;
  }

  @Override
  public int size() {
    return ordinary.size();
  }

  void stop() {
    stopped = true;
    LockSupport.unpark(thread);
  }

  /// Whether this lane stopped because of its own failure, and not because another lane rejected an
  /// event.
  boolean hasFailed() {
    Throwable thrown = failure;
    return thrown != null && !(thrown instanceof LaneStuck);
  }

  /// Waits for the thread to exit, unless it is the calling thread. Returns early on an interrupt.
  void join() {
    Thread laneThread = thread;
    if (laneThread == null || Thread.currentThread().equals(laneThread)) {
      return;
    }
    try {
      laneThread.join();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private boolean enqueueUnlessStopped(BoundedQueue<E> queue, E event) {
    return !stopped && queue.offer(event);
  }

  private void wake() {
    if (baton.tryPassToLaneThread()) {
      LockSupport.unpark(thread);
    }
  }

  private void runReservedTurn() {
    if (baton.tryAcquireReserved()) {
      runTurnOnCaller();
    }
  }

  private void runTurnOnCaller() {
    runAndStopOnFailure(this::runTurn);
    boolean due = stopped || isEarlierDeadline(lane.nextDeadlineNanos(), wakeAtNanos);
    if (baton.release()) {
      LockSupport.unpark(thread);
    } else if (due || hasEvents()) {
      wake();
    }
  }

  private static boolean isEarlierDeadline(long deadline, long other) {
    return deadline != Long.MAX_VALUE && (other == Long.MAX_VALUE || deadline - other < 0);
  }

  private void run() {
    runAndStopOnFailure(() -> {
      while (!stopped) {
        runTurn();
        sleepUntil(lane.nextDeadlineNanos());
      }
      if (hasDeferred && failure == null) {
        runTurn();
      }
    });
  }

  private void runAndStopOnFailure(Runnable turns) {
    try {
      turns.run();
    } catch (Throwable thrown) {
      // Set `failure` before `stopped`, so that a thread whose event is rejected sees the cause.
      failure = thrown;
      stopped = true;
      uncaught.onFailure(name, thrown);
    }
  }

  /// Handles at most `turnMax` ordinary events, and checks for urgent ones before each. Urgent
  /// events are limited too, so that every turn ends.
  private void runTurn() {
    boolean worked = false;
    int ordinaryLeft = bounds.turnMax();
    int urgentLeft = bounds.urgentMax();
    while (true) {
      E event = urgentLeft > 0 ? urgent.poll() : null;
      if (event != null) {
        urgentLeft--;
      } else {
        event = ordinaryLeft-- > 0 ? ordinary.poll() : null;
      }
      if (event == null) {
        break;
      }
      lane.on(event);
      worked = true;
    }
    long deadline = lane.nextDeadlineNanos();
    if (deadline != Long.MAX_VALUE && clock.nanoTime() - deadline >= 0) {
      lane.onDeadline();
      worked = true;
    }
    if (worked) {
      lane.endOfTurn();
    }
  }

  private void sleepUntil(long deadline) {
    if (hasEvents()) {
      return;
    }
    wakeAtNanos = deadline;
    baton.releaseBeforeSleep();
    // Sleeping misses no event. The baton is already released, so a producer that adds an event
    // after this check either wakes this thread or runs the lane itself.
    if (!stopped && !hasEvents()) {
      if (deadline == Long.MAX_VALUE) {
        LockSupport.park(this);
      } else {
        LockSupport.parkNanos(this, deadline - clock.nanoTime());
      }
    }
    while (!baton.tryAcquireForLaneThread()) {
      LockSupport.park(this);
    }
  }

  private boolean hasEvents() {
    return !ordinary.isEmpty() || !urgent.isEmpty();
  }
}
