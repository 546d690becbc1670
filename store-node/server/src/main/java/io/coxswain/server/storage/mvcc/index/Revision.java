package io.coxswain.server.storage.mvcc.index;

/// The position of one key change in the MVCC history.
///
/// @param main the revision that clients see; each transaction that changes a key increments it,
///     and the first has 2
/// @param sub the position of the change in its transaction, from 0
public record Revision(long main, long sub) implements Comparable<Revision> {

  /// Sorts before every real revision. It is the previous revision of a newly created key.
  public static final Revision NONE = new Revision(0, 0);

  public Revision {
    if (main < 0 || sub < 0) {
      throw new IllegalArgumentException("revision must be >= 0, was %d.%d".formatted(main, sub));
    }
  }

  @Override
  public int compareTo(Revision other) {
    return main != other.main ? Long.compare(main, other.main) : Long.compare(sub, other.sub);
  }

  @Override
  public String toString() {
    return main + "." + sub;
  }
}
