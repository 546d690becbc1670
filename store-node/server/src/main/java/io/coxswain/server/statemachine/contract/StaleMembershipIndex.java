package io.coxswain.server.statemachine.contract;

/// Thrown if a membership change was based on an outdated member list. The change was not made.
public final class StaleMembershipIndex extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final long membershipIndex;

  public StaleMembershipIndex(long membershipIndex) {
    super(
        "the member list has changed: its membership index is " + membershipIndex,
        null,
        false,
        false);
    this.membershipIndex = membershipIndex;
  }

  /// Returns the current membership index.
  public long membershipIndex() {
    return membershipIndex;
  }
}
