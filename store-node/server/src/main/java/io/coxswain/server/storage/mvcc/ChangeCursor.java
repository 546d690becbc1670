package io.coxswain.server.storage.mvcc;

/// Iterates over changes in revision order. It holds a view of the state store, so close it
/// promptly. Not thread-safe.
public interface ChangeCursor extends AutoCloseable {

  /// Moves to the next change. Returns false past the revision that was current when the cursor was
  /// opened.
  boolean next();

  /// Moves to the first change at or after a revision. Call it instead of the first [#next()].
  ///
  /// @param main the revision that the cursor was opened at
  default boolean skipTo(long main, long sub) {
    boolean more = next();
    while (more && change().revision().main() == main && change().revision().sub() < sub) {
      more = next();
    }
    return more;
  }

  /// Returns the current change. Valid only after [#next()] has returned true.
  Change change();

  @Override
  void close();
}
