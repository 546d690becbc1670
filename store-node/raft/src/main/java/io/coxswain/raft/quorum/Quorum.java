package io.coxswain.raft.quorum;

import java.util.Arrays;
import java.util.List;
import java.util.function.LongUnaryOperator;

/// Majority arithmetic. A quorum of `n` voters has `n / 2 + 1` members.
public final class Quorum {
  private Quorum() {}

  /// How many of `voters` make a quorum.
  public static int sizeFor(int voters) {
    return voters / 2 + 1;
  }

  /// Returns the highest value, such as a match index, that a quorum of `voters` has reached.
  /// Returns [Long#MIN_VALUE] if there are no voters.
  ///
  /// @param reached maps a voter's ID to its value
  public static long highestValueReached(List<Long> voters, LongUnaryOperator reached) {
    int count = voters.size();
    if (count == 0) {
      return Long.MIN_VALUE;
    }
    long[] values = new long[count];
    for (int i = 0; i < count; i++) {
      values[i] = reached.applyAsLong(voters.get(i));
    }
    Arrays.sort(values);
    return values[count - sizeFor(count)];
  }
}
