package io.coxswain.operator.storeclient;

import java.util.List;
import java.util.Map;

/// A snapshot of a cluster's users and roles.
///
/// @param users the users by name
/// @param roles the permissions of each role, by role name
public record AuthState(
    Summary summary, Map<String, User> users, Map<String, List<Permission>> roles) {
  public AuthState {
    users = Map.copyOf(users);
    roles = Map.copyOf(roles);
  }

  /// A summary for detecting changes without reading all users and roles.
  ///
  /// @param enabled whether authentication is enabled
  /// @param revision the auth revision, which increases with every change of users or roles
  public record Summary(boolean enabled, long revision) {
    /// The summary of a cluster that has never had a user or role.
    public static final Summary UNTOUCHED = new Summary(false, 1);
  }

  /// A user and its roles.
  ///
  /// @param hasPassword false if the user can authenticate only with a client certificate
  public record User(List<String> roles, boolean hasPassword) {
    public User {
      roles = List.copyOf(roles);
    }
  }

  /// The state of a cluster that has never had a user or role.
  public static final AuthState UNTOUCHED = new AuthState(Summary.UNTOUCHED, Map.of(), Map.of());
}
