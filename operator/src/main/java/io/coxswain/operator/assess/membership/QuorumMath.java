package io.coxswain.operator.assess.membership;

/// The operator's quorum arithmetic. `V` is the number of voters. `H` is the number of healthy
/// voters, which the leader reports as recently active and not far behind.
public final class QuorumMath {
  private QuorumMath() {}

  /// The votes needed among `V`: `V/2 + 1`.
  public static int quorum(int voters) {
    if (voters < 0) {
      throw new IllegalArgumentException("voters must be >= 0, was " + voters);
    }
    return voters / 2 + 1;
  }

  /// Whether anything can be committed at all: `H >= V/2 + 1`.
  public static boolean canCommit(int voters, int healthy) {
    return healthy >= quorum(voters);
  }

  /// Whether the cluster keeps its quorum after losing one healthy voter: `H - 1 >= V/2 + 1`.
  public static boolean survivesOneLoss(int voters, int healthy) {
    return healthy - 1 >= quorum(voters);
  }

  /// Whether a dead voter may be removed. The removal must be able to commit, and the remaining
  /// voters must have a quorum: `H >= (V-1)/2 + 1`.
  public static boolean mayRemoveDead(int voters, int healthy) {
    return voters > 1 && canCommit(voters, healthy) && healthy >= quorum(voters - 1);
  }

  /// Whether a healthy voter may be removed: `H - 1 >= (V-1)/2 + 1`.
  public static boolean mayRemoveHealthy(int voters, int healthy) {
    return voters > 1 && canCommit(voters, healthy) && healthy - 1 >= quorum(voters - 1);
  }

  /// Whether a learner may be promoted. The new quorum must hold without it: `H >= (V+1)/2 + 1`. A
  /// single voter is exempt, because its cluster could not grow otherwise.
  public static boolean mayPromote(int voters, int healthy) {
    return canCommit(voters, healthy) && (voters <= 1 || healthy >= quorum(voters + 1));
  }
}
