package io.coxswain.raft;

/// Argument checks. A failure is a bug in the caller.
final class Checks {
  private Checks() {}

  /// Throws [IllegalArgumentException] with `rule` and the offending value unless `condition`.
  static void require(boolean condition, String rule, Object actual) {
    if (!condition) {
      throw new IllegalArgumentException(rule + ", was " + actual);
    }
  }

  /// Rejects a negative term, index or similar counter.
  static void requireNonNegative(String name, long value) {
    if (value < 0) {
      throw new IllegalArgumentException(name + " must be >= 0, was " + value);
    }
  }
}
