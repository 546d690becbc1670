package io.coxswain.operator.view;

import io.coxswain.operator.storeclient.MemberId;

/// A login that tests whether the store has a password. Its result stays valid until the cluster's
/// auth revision changes.
public record PasswordCheck(MemberId clusterId, long authRevision, String user, String password) {
  /// Omits the password.
  @Override
  public String toString() {
    return "password check of " + user;
  }
}
