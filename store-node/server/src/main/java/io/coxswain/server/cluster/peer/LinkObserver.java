package io.coxswain.server.cluster.peer;

/// Observes the traffic and round trips on peer links. It is called on event loops, so it must be
/// fast and must not block.
public interface LinkObserver {

  /// Ignores all events.
  LinkObserver NONE =
      new LinkObserver() {
        @Override
        public void sent(long peer, int bytes) {}

        @Override
        public void received(long peer, int bytes) {}

        @Override
        public void dropped(long peer, int messages) {}

        @Override
        public void roundTrip(long peer, long nanos) {}

        @Override
        public void disconnected(long peer) {}

        @Override
        public void unreadable(long peer) {}

        @Override
        public SnapshotObserver snapshots() {
          return SnapshotObserver.NONE;
        }
      };

  void sent(long peer, int bytes);

  void received(long peer, int bytes);

  /// Messages were dropped because the link was down, was full, or broke while they were queued.
  void dropped(long peer, int messages);

  void roundTrip(long peer, long nanos);

  /// The link broke or was closed.
  void disconnected(long peer);

  /// A corrupt or invalid message was discarded.
  void unreadable(long peer);

  /// The observer of snapshot transfers.
  SnapshotObserver snapshots();
}
