package io.coxswain.server.sim;

import java.util.stream.LongStream;

/// Which worlds to run: `-Dcoxswain.seed=S` one, `-Dcoxswain.seeds=N` so many from `-Dcoxswain.from=F` (0)
/// on.
public final class Seeds {
  /// Whether the long simulations run at their full size, as a shard of `.ci/checks` asks with `-Dcoxswain.exhaustive`.
  public static final boolean EXHAUSTIVE = Boolean.getBoolean("coxswain.exhaustive");

  private Seeds() {}

  /// The seeds that were asked for.
  ///
  /// @param otherwise how many if nothing was asked for
  public static LongStream asked(int otherwise) {
    long one = Long.getLong("coxswain.seed", -1);
    if (one >= 0) {
      return LongStream.of(one);
    }
    return range(
        Long.getLong("coxswain.from", 0), Long.getLong("coxswain.seeds", (long) otherwise));
  }

  /// So many from one on.
  public static LongStream range(long from, long count) {
    return LongStream.iterate(from, seed -> seed + 1).limit(count);
  }
}
