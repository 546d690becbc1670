package io.coxswain.server.base.world;

/// Sends messages to other members. Delivery is unreliable: messages may be lost, delayed or
/// duplicated. Order is preserved only within one connection, which serves one peer and one
/// purpose.
///
/// A forwarded proposal must never be duplicated, because the leader cannot tell a copy from a new
/// request. So an implementation must not resend a message that may have arrived.
///
/// @param <M> the message type, which includes the recipient
public interface Network<M> {

  /// The class of traffic. Each has its own TCP connection per peer, so that bulk data cannot delay
  /// heartbeats and votes.
  enum Purpose {
    /// Heartbeats, votes, ReadIndex messages and TimeoutNow.
    CONTROL,
    /// Appends, append responses and forwarded proposals.
    APPEND
  }

  /// Queues a message without blocking. Drops it and returns false if the link is down or its
  /// buffer is full.
  boolean send(M message);
}
