package io.coxswain.server.mvcc;

/// A read that holds a view of the state store for as long as its client likes. It is closed, from another thread, when the store has to.
public interface Scan extends AutoCloseable {
  /// Whether it has released its view.
  boolean isClosed();

  /// Releases the view; a second time nothing happens.
  @Override
  void close();
}
