package io.coxswain.server.base.lane;

/// A sequential actor. Its methods are never called concurrently.
///
/// A lane works in turns. A turn passes some events to [#on(Object)], urgent ones first, and then
/// calls [#endOfTurn()] once, which is the place for batched work.
///
/// @param <E> the event type, usually a sealed interface of records
public interface Lane<E> {

  /// Handles one event. It must not throw for any input from a peer or client, because an exception
  /// terminates the process.
  void on(E event);

  /// Called when the mailbox is empty or the turn has reached its event limit.
  default void endOfTurn() {}

  /// The monotonic time at which to call [#onDeadline()], or `Long.MAX_VALUE` for never. It is
  /// queried after each turn, and again just before [#onDeadline()].
  default long nextDeadlineNanos() {
    return Long.MAX_VALUE;
  }

  /// Called at or after the deadline. It is part of a turn, so [#endOfTurn()] follows.
  default void onDeadline() {}

  /// Whether a turn may run on the thread that offers an event, while the lane's own thread sleeps.
  /// This saves two context switches for each event. Only a lane that never blocks may return true,
  /// and the result must be constant.
  default boolean runsOnCallerThread() {
    return false;
  }
}
