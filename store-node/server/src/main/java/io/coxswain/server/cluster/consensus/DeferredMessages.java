package io.coxswain.server.cluster.consensus;

import io.coxswain.raft.Message;
import io.coxswain.raft.Ready;
import java.util.ArrayDeque;
import java.util.List;
import java.util.function.Consumer;

/// Holds votes and acknowledgements until the WAL writes that they depend on are synced, then sends
/// them in order. Confined to the consensus lane.
final class DeferredMessages {
  private final Consumer<Message> send;
  private final ArrayDeque<Held> held = new ArrayDeque<>();

  /// The deferred messages of one Ready. If `needsSync` is false, they wait only for the messages
  /// ahead of them.
  private record Held(long sequence, boolean needsSync, List<Message> messages) {}

  DeferredMessages(Consumer<Message> send) {
    this.send = send;
  }

  /// Holds the Ready's `messagesAfterPersist`, or sends them at once if no fsync is outstanding.
  void hold(Ready ready) {
    boolean needsSync = ready.needsPersist() && ready.mustSync();
    if (needsSync || !held.isEmpty()) {
      if (needsSync || !ready.messagesAfterPersist().isEmpty()) {
        held.add(new Held(ready.sequence(), needsSync, ready.messagesAfterPersist()));
      }
    } else {
      ready.messagesAfterPersist().forEach(send);
    }
  }

  /// Sends the messages that waited for batches up to and including `sequence`, which are on disk.
  void releaseUpTo(long sequence) {
    while (!held.isEmpty()
        && (held.getFirst().sequence <= sequence || !held.getFirst().needsSync)) {
      held.removeFirst().messages.forEach(send);
    }
  }
}
