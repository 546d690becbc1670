package io.coxswain.raft;

/// Member IDs are unsigned 64-bit numbers that are stored in a `long`. Zero means no member.
public final class MemberId {
  /// The ID that means no member, as when no leader is known, no vote was cast or no transfer is in
  /// progress.
  public static final long NONE = 0;

  private MemberId() {}

  /// Lower-case hexadecimal without padding, the way etcd prints a member.
  public static String format(long id) {
    return Long.toHexString(id);
  }

  static void requireValid(String name, long id) {
    Checks.require(id != NONE, name + " must name a member", id);
  }
}
