package io.coxswain.server.storage.mvcc;

/// A read that holds a view of the state store while a client consumes it. When the store closes,
/// it closes the scan from another thread.
public interface Scan extends AutoCloseable {
  /// Whether this scan has released its view of the state store.
  boolean isClosed();

  /// Releases the view. Idempotent.
  @Override
  void close();
}
