package io.coxswain.server.contract;

import io.coxswain.api.etcd.HashResponse;
import io.coxswain.api.etcd.SnapshotResponse;
import io.grpc.Status;

/// Reads of the whole state of this member, in the background. A few run at once; more fail with `TOO_MANY_REQUESTS`.
public interface Exports {
  /// Sends the state as etcd's snapshot file: blobs of at most 128 KiB, then their SHA-256.
  void snapshot(Receiver<SnapshotResponse> receiver);

  /// Sends one checksum over keys, leases, users, roles and members. Its header holds the revision alone.
  void hash(Receiver<HashResponse> receiver);

  /// Tells that a receiver has become ready, or has gone.
  void wake();

  /// The client of one export. Called by one thread at a time.
  ///
  /// @param <R> the messages that it takes
  interface Receiver<R> {
    /// Whether it takes a message without that piling up.
    boolean isReady();

    /// Whether it has taken all up to the end, or has given up.
    boolean isGone();

    void send(R message);

    /// Follows the last message.
    void end(Status status);

    /// Discards whatever waits for it: it doesn't read.
    void cutOff();
  }
}
