package io.coxswain.server.base.lane;

/// Creates and runs [Lane] actors. In production each lane has a thread. In the simulation, one
/// seeded scheduler runs them all.
public interface Lanes extends AutoCloseable {

  /// Creates the mailbox of a lane that is started later. This lets lanes that send events to each
  /// other be constructed after all their mailboxes exist.
  ///
  /// @param name thread name and metric label
  /// @param bounds the limits on queued events and on events per turn
  <E> Unstarted<E> createMailbox(String name, Bounds bounds);

  /// Creates and starts a lane. The factory receives the lane's own mailbox.
  default <E> Mailbox<E> open(String name, Bounds bounds, Factory<E> factory) {
    Unstarted<E> mailbox = createMailbox(name, bounds);
    mailbox.start(factory.create(mailbox));
    return mailbox;
  }

  /// Stops all lanes after their current turn and waits for them.
  @Override
  void close();

  /// The mailbox of a lane that has not started: events wait in it.
  ///
  /// @param <E> event type
  interface Unstarted<E> extends Mailbox<E> {
    /// Starts the lane that consumes this mailbox. Call it only once.
    void start(Lane<E> lane);
  }

  /// Creates a lane. It is called once, before the first event.
  ///
  /// @param <E> event type
  interface Factory<E> {
    Lane<E> create(Mailbox<E> own);
  }

  /// The limits of one lane.
  ///
  /// @param waitingMax the most ordinary events that may be queued
  /// @param urgentMax the most urgent events that may be queued
  /// @param turnMax the most ordinary events in one turn; urgent events are polled before each
  record Bounds(int waitingMax, int urgentMax, int turnMax) {
    public Bounds {
      if (waitingMax < 1 || urgentMax < 1 || turnMax < 1) {
        throw new IllegalArgumentException(
            "bounds must be >= 1, were %d, %d, %d".formatted(waitingMax, urgentMax, turnMax));
      }
    }
  }
}
