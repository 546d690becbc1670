package io.coxswain.server.mvcc;

/// Walks changes in the order in which they happened. Holds a view of the state store: close it soon. Not
/// thread-safe.
public interface ChangeCursor extends AutoCloseable {

  /// Moves to the next change; false when the last revision that was there at opening has been passed.
  boolean next();

  /// In place of the first [#next()]: moves to the first change at or after a position.
  ///
  /// @param main the revision that the cursor was opened at
  default boolean skipTo(long main, long sub) {
    boolean more = next();
    while (more && change().revision().main() == main && change().revision().sub() < sub) {
      more = next();
    }
    return more;
  }

  /// The change the cursor stands on; only after [#next()] answered true.
  Change change();

  @Override
  void close();
}
