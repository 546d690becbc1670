package io.coxswain.server.cluster.peer;

/// Observes snapshot transfers. It is called on the snapshot lanes, so it must be fast and must not
/// block.
public interface SnapshotObserver {

  /// Ignores all events.
  SnapshotObserver NONE =
      new SnapshotObserver() {
        @Override
        public void began(Way direction, long peer) {}

        @Override
        public void ended(Way direction, long peer, boolean succeeded, long nanos) {}

        @Override
        public void fileSynced(long nanos) {}
      };

  /// The direction of a transfer.
  enum Way {
    SENT,
    RECEIVED
  }

  void began(Way direction, long peer);

  /// @param succeeded whether a received snapshot is complete and durable, or a sent one was accepted
  /// @param nanos the duration of the transfer
  void ended(Way direction, long peer, boolean succeeded, long nanos);

  /// A received file is durable.
  ///
  /// @param nanos the duration of its fsync
  void fileSynced(long nanos);
}
