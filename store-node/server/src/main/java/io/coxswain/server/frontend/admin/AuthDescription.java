package io.coxswain.server.frontend.admin;

import com.google.protobuf.ByteString;
import io.coxswain.api.admin.AuthSummary;
import io.coxswain.api.admin.DescribeAuthResponse;
import io.coxswain.api.admin.ExportAuthResponse;
import io.coxswain.api.admin.User;
import io.coxswain.api.auth.Role;
import io.coxswain.api.etcd.AuthRoleGetRequest;
import io.coxswain.server.base.fault.RequestFailed;
import io.coxswain.server.statemachine.auth.AuthReads;
import java.util.Optional;

/// Converts all users and roles to the admin API's messages.
final class AuthDescription {
  private AuthDescription() {}

  static AuthSummary summary(AuthReads auth) {
    return AuthSummary.newBuilder()
        .setEnabled(auth.isEnabled())
        .setRevision(auth.revision())
        .build();
  }

  /// Returns the stored records, which include the password hashes.
  static ExportAuthResponse export(AuthReads auth) {
    return ExportAuthResponse.newBuilder()
        .setSummary(summary(auth))
        .addAllUsers(auth.storedUsers())
        .addAllRoles(auth.storedRoles())
        .build();
  }

  /// Omits the password hashes.
  static DescribeAuthResponse of(AuthReads auth) {
    // Read the auth revision first. If users or roles change during this method, the caller sees an
    // outdated revision and fetches the description again.
    DescribeAuthResponse.Builder response =
        DescribeAuthResponse.newBuilder().setSummary(summary(auth));
    for (String name : auth.users().getUsersList()) {
      auth.password(name)
          .ifPresent(password ->
              response.addUsers(
                  User.newBuilder()
                      .setName(name)
                      .setNoPassword(password.noPassword())
                      .addAllRoles(
                          auth.rolesOf(name).stream().map(ByteString::toStringUtf8).toList())));
    }
    for (String name : auth.roles().getRolesList()) {
      describeRole(auth, name).ifPresent(response::addRoles);
    }
    return response.build();
  }

  /// Returns empty if the role was deleted concurrently.
  private static Optional<Role> describeRole(AuthReads auth, String name) {
    try {
      return Optional.of(
          Role.newBuilder()
              .setName(ByteString.copyFromUtf8(name))
              .addAllKeyPermission(
                  auth.role(AuthRoleGetRequest.newBuilder().setRole(name).build()).getPermList())
              .build());
    } catch (RequestFailed gone) {
      return Optional.empty();
    }
  }
}
