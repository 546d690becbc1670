package io.coxswain.server.statemachine.watch;

/// A watcher's delivery state. All its events below [#next()] have been sent.
sealed interface WatcherState {

  /// Returns the first revision that the watcher may still need.
  long next();

  /// The watcher receives each new revision as it is applied. `next` does not advance in this
  /// state.
  record Synced(long next) implements WatcherState {}

  /// The watcher reads missed revisions from the ring or from the history.
  record CatchingUp(long next) implements WatcherState {}

  /// The watcher waits until its stream can send again.
  record Blocked(long next) implements WatcherState {}
}
