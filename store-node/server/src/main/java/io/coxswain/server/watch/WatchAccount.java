package io.coxswain.server.watch;

import io.coxswain.server.memory.Holder;

/// Whose share and whose limit the watchers of a stream count against.
@FunctionalInterface
public interface WatchAccount {
  Holder holder();

  /// Counts a new watcher, unless the tenant's limit forbids it.
  default boolean tryOpenWatcher() {
    return true;
  }

  /// Called once for each watcher that [#tryOpenWatcher()] counted.
  default void closeWatcher() {}
}
