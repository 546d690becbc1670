package io.coxswain.server.base.lane;

import java.util.concurrent.atomic.AtomicReference;

/// The exclusive right to run a lane, much like a lock. It is held by the lane's own thread or,
/// while that thread sleeps, by a guest, which is a producer thread that offers an event. There is
/// one holder at a time, and each holder's writes are visible to the next.
///
/// | From | Call | To |
/// |---|---|---|
/// | `THREAD` | [#releaseBeforeSleep()] | `NOBODY` |
/// | `NOBODY` | [#tryPassToLaneThread()], [#tryAcquireForLaneThread()] | `THREAD` |
/// | `NOBODY` | [#tryReserve()] | `PROMISED` |
/// | `NOBODY` | [#tryAcquire()] | `GUEST` |
/// | `PROMISED` | [#tryAcquireReserved()], [#tryAcquire()] | `GUEST` |
/// | `PROMISED` | [#tryAcquireForLaneThread()] | `THREAD` |
/// | `GUEST` | [#release()] | `NOBODY` |
/// | `GUEST` | [#tryAcquireForLaneThread()] | `GUEST_WITH_THREAD_WAITING` |
/// | `GUEST_WITH_THREAD_WAITING` | [#release()] | `THREAD` |
///
/// A reservation (`PROMISED`) is not exclusive. A thread with an urgent event, or the lane's thread
/// at its deadline, can take the baton first.
final class Baton {
  private enum Holder {
    THREAD,
    NOBODY,
    PROMISED,
    GUEST,
    GUEST_WITH_THREAD_WAITING
  }

  private final AtomicReference<Holder> holder = new AtomicReference<>(Holder.THREAD);

  /// Releases the baton before the lane's thread sleeps.
  void releaseBeforeSleep() {
    holder.set(Holder.NOBODY);
  }

  /// Acquires the right to run the lane for the lane's own thread.
  ///
  /// @return false if a producer thread is running the lane. That producer wakes the lane's thread
  ///     when it finishes.
  boolean tryAcquireForLaneThread() {
    while (true) {
      switch (holder.get()) {
        case THREAD -> {
          return true;
        }
        case NOBODY -> transition(Holder.NOBODY, Holder.THREAD);
        case PROMISED -> transition(Holder.PROMISED, Holder.THREAD);
        case GUEST -> transition(Holder.GUEST, Holder.GUEST_WITH_THREAD_WAITING);
        case GUEST_WITH_THREAD_WAITING -> {
          return false;
        }
      }
    }
  }

  /// Gives the right to run the lane to its sleeping thread, if no thread holds or has reserved
  /// that right. If this returns true, the caller must wake the lane's thread.
  boolean tryPassToLaneThread() {
    return transition(Holder.NOBODY, Holder.THREAD);
  }

  /// Reserves the right to run the lane, if it is free. The caller must then call
  /// [#tryAcquireReserved()] soon. Until then, other producers only need to queue their non-urgent
  /// events.
  boolean tryReserve() {
    return transition(Holder.NOBODY, Holder.PROMISED);
  }

  /// Takes the reservation that any thread made with [#tryReserve()], so that the calling producer
  /// thread can run the lane. Returns false if there is none, as when another thread took it first.
  boolean tryAcquireReserved() {
    return transition(Holder.PROMISED, Holder.GUEST);
  }

  /// Lets the calling producer thread run the lane. Returns false if another thread is running it.
  boolean tryAcquire() {
    return transition(Holder.NOBODY, Holder.GUEST) || tryAcquireReserved();
  }

  /// Releases the right to run the lane after a producer thread has run it.
  ///
  /// @return true if the right went to the lane's own waiting thread, which the caller must wake
  boolean release() {
    if (transition(Holder.GUEST, Holder.NOBODY)) {
      return false;
    }
    holder.set(Holder.THREAD);
    return true;
  }

  private boolean transition(Holder from, Holder to) {
    return holder.get() == from && holder.compareAndSet(from, to);
  }
}
