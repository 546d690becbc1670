package io.coxswain.operator.storeclient;

import java.util.Optional;

/// One change of users and roles.
public sealed interface AuthChange {
  /// Creates a role without permissions.
  record AddRole(String role) implements AuthChange {}

  /// Deletes a role, which also revokes it from all users.
  record DeleteRole(String role) implements AuthChange {}

  /// Grants a permission to a role, replacing any permission for the same key range.
  record Grant(String role, Permission permission) implements AuthChange {}

  /// Revokes a permission from a role.
  record Revoke(String role, Permission permission) implements AuthChange {}

  /// Creates a user.
  ///
  /// @param password empty for a user that authenticates with a client certificate
  record AddUser(String user, Optional<String> password) implements AuthChange {
    /// Omits the password.
    @Override
    public String toString() {
      return "AddUser " + user;
    }
  }

  /// Replaces a user's password, which invalidates its tokens.
  record ChangePassword(String user, String password) implements AuthChange {
    /// Omits the password.
    @Override
    public String toString() {
      return "ChangePassword " + user;
    }
  }

  /// Deletes a user.
  record DeleteUser(String user) implements AuthChange {}

  /// Grants a role to a user.
  record GrantRole(String user, String role) implements AuthChange {}

  /// Revokes a role from a user.
  record RevokeRole(String user, String role) implements AuthChange {}

  /// Enables or disables authentication.
  record Enable(boolean enabled) implements AuthChange {}
}
