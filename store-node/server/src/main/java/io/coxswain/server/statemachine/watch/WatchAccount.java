package io.coxswain.server.statemachine.watch;

import io.coxswain.server.limits.memory.Holder;

/// Identifies the memory share and the tenant limit that a stream's watchers count against.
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
