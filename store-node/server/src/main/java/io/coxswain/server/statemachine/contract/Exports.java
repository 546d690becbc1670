package io.coxswain.server.statemachine.contract;

import io.coxswain.api.etcd.HashResponse;
import io.coxswain.api.etcd.SnapshotResponse;
import io.grpc.Status;

/// Runs background reads of this member's whole state. Only a few can run concurrently; further
/// requests fail with `TOO_MANY_REQUESTS`.
public interface Exports {
  /// Sends the state as etcd's snapshot file: blobs of at most 128 KiB, then their SHA-256.
  void sendSnapshot(Receiver<SnapshotResponse> receiver);

  /// Sends one checksum over keys, leases, users, roles and members. Only the revision is set in
  /// the response header.
  void sendHash(Receiver<HashResponse> receiver);

  /// Signals that a receiver has become ready or has closed.
  void wake();

  /// The client's stream for one export. Called by one thread at a time.
  ///
  /// @param <R> the message type
  interface Receiver<R> {
    /// Whether the stream can send a message without buffering it.
    boolean isReady();

    /// Whether the client has received the whole stream or has cancelled it.
    boolean isClosed();

    void send(R message);

    /// Ends the stream after the last message.
    void end(Status status);

    /// Aborts the stream of a client that has stopped reading, and discards its buffered messages.
    void abort();
  }
}
