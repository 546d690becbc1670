package io.coxswain.server.base.lane;

/// Queue of events for a lane. Thread-safe, never blocks.
///
/// @param <E> the lane's event type
public interface Mailbox<E> {

  /// Queues an ordinary event. Returns false if the mailbox is full or the lane has stopped. The
  /// caller must then fail its client's request or drop the event.
  boolean offer(E event);

  /// Like [#offer], but the event may wait until the lane's next deadline. A lane that has no
  /// deadline is woken immediately.
  default boolean offerDeferred(E event) {
    return offer(event);
  }

  /// Queues an event ahead of all ordinary events. Urgent events, such as heartbeats, votes and WAL
  /// completions, have their own limit.
  boolean offerUrgent(E event);

  /// The number of queued ordinary events.
  int size();
}
