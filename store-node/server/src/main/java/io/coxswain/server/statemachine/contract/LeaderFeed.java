package io.coxswain.server.statemachine.contract;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/// Publishes the current leader to listeners, which must not block. Thread-safe.
public final class LeaderFeed {

  /// The leader that this member knows.
  ///
  /// @param leaderId 0 if none
  public record PublishedLeader(long leaderId, long term) {}

  private final Set<Consumer<PublishedLeader>> listeners = ConcurrentHashMap.newKeySet();
  private volatile PublishedLeader latest = new PublishedLeader(0, 0);

  /// Returns the most recently published leader and term.
  public PublishedLeader latest() {
    return latest;
  }

  /// Notifies the listeners if the leader or the term has changed. Called by the consensus lane.
  public void publish(PublishedLeader leader) {
    if (!leader.equals(latest)) {
      latest = leader;
      listeners.forEach(listener -> listener.accept(leader));
    }
  }

  /// Subscribes to all later changes. The listener may also receive the current value.
  ///
  /// @return an action that unsubscribes the listener
  public Runnable subscribe(Consumer<PublishedLeader> listener) {
    listeners.add(listener);
    return () -> listeners.remove(listener);
  }
}
