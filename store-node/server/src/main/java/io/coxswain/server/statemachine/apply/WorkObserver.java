package io.coxswain.server.statemachine.apply;

import io.coxswain.server.statemachine.contract.RequestKind;

/// Times the work of the state machine, from a method call until the returned [Timer] is stopped.
/// It is called on the threads that do the work, so it must be fast and must not block.
public interface WorkObserver {

  /// An observer that does nothing.
  WorkObserver NONE =
      new WorkObserver() {
        @Override
        public Timer timeRequest(RequestKind kind) {
          return _ -> {};
        }

        @Override
        public Timer timeHash() {
          return _ -> {};
        }

        @Override
        public Timer timeCompactionStep() {
          return _ -> {};
        }

        @Override
        public void setCompactionPending(boolean pending) {}
      };

  /// A running measurement.
  interface Timer {
    void stop(boolean success);
  }

  /// Starts timing the application of a committed request.
  Timer timeRequest(RequestKind kind);

  /// Starts timing a hash of the MVCC history.
  Timer timeHash();

  /// Starts timing an idle-time step that deletes compacted records.
  Timer timeCompactionStep();

  /// Reports after every batch whether compacted records remain to be deleted.
  void setCompactionPending(boolean pending);
}
