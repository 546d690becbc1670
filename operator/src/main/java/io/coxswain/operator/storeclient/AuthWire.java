package io.coxswain.operator.storeclient;

import com.google.protobuf.Message;
import io.coxswain.api.admin.AuthSummary;
import io.coxswain.api.admin.DescribeAuthResponse;
import io.coxswain.api.auth.Role;
import io.coxswain.api.auth.UserAddOptions;
import io.coxswain.api.etcd.AuthDisableRequest;
import io.coxswain.api.etcd.AuthEnableRequest;
import io.coxswain.api.etcd.AuthGrpc;
import io.coxswain.api.etcd.AuthRoleAddRequest;
import io.coxswain.api.etcd.AuthRoleDeleteRequest;
import io.coxswain.api.etcd.AuthRoleGrantPermissionRequest;
import io.coxswain.api.etcd.AuthRoleRevokePermissionRequest;
import io.coxswain.api.etcd.AuthUserAddRequest;
import io.coxswain.api.etcd.AuthUserChangePasswordRequest;
import io.coxswain.api.etcd.AuthUserDeleteRequest;
import io.coxswain.api.etcd.AuthUserGrantRoleRequest;
import io.coxswain.api.etcd.AuthUserRevokeRoleRequest;
import io.grpc.MethodDescriptor;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// Converts users and roles to and from their protocol messages.
final class AuthWire {
  private AuthWire() {}

  /// A method of etcd's Auth service and its request.
  record Call<Q extends Message, R extends Message>(MethodDescriptor<Q, R> method, Q request) {}

  static AuthState.Summary summary(AuthSummary summary) {
    return new AuthState.Summary(summary.getEnabled(), summary.getRevision());
  }

  static AuthState toAuthState(DescribeAuthResponse response) {
    return new AuthState(
        summary(response.getSummary()),
        response.getUsersList().stream()
            .collect(
                Collectors.toMap(
                    user -> user.getName(),
                    user -> new AuthState.User(user.getRolesList(), !user.getNoPassword()))),
        response.getRolesList().stream()
            .collect(
                Collectors.toMap(role -> role.getName().toStringUtf8(), AuthWire::permissionsOf)));
  }

  private static List<Permission> permissionsOf(Role role) {
    return role.getKeyPermissionList().stream()
        .map(one ->
            new Permission(
                switch (one.getPermType()) {
                  case READ, UNRECOGNIZED -> Permission.Access.READ;
                  case WRITE -> Permission.Access.WRITE;
                  case READWRITE -> Permission.Access.READ_WRITE;
                },
                one.getKey(),
                one.getRangeEnd()))
        .toList();
  }

  static Call<?, ?> toCall(AuthChange change) {
    return switch (change) {
      case AuthChange.AddRole(String role) ->
          new Call<>(
              AuthGrpc.getRoleAddMethod(), AuthRoleAddRequest.newBuilder().setName(role).build());
      case AuthChange.DeleteRole(String role) ->
          new Call<>(
              AuthGrpc.getRoleDeleteMethod(),
              AuthRoleDeleteRequest.newBuilder().setRole(role).build());
      case AuthChange.Grant(String role, Permission permission) ->
          new Call<>(
              AuthGrpc.getRoleGrantPermissionMethod(),
              AuthRoleGrantPermissionRequest.newBuilder()
                  .setName(role)
                  .setPerm(permission(permission))
                  .build());
      case AuthChange.Revoke(String role, Permission permission) ->
          new Call<>(
              AuthGrpc.getRoleRevokePermissionMethod(),
              AuthRoleRevokePermissionRequest.newBuilder()
                  .setRole(role)
                  .setKey(permission.key())
                  .setRangeEnd(permission.rangeEnd())
                  .build());
      case AuthChange.AddUser(String user, Optional<String> password) ->
          new Call<>(AuthGrpc.getUserAddMethod(), addUserRequest(user, password));
      case AuthChange.ChangePassword(String user, String password) ->
          new Call<>(
              AuthGrpc.getUserChangePasswordMethod(),
              AuthUserChangePasswordRequest.newBuilder()
                  .setName(user)
                  .setPassword(password)
                  .build());
      case AuthChange.DeleteUser(String user) ->
          new Call<>(
              AuthGrpc.getUserDeleteMethod(),
              AuthUserDeleteRequest.newBuilder().setName(user).build());
      case AuthChange.GrantRole(String user, String role) ->
          new Call<>(
              AuthGrpc.getUserGrantRoleMethod(),
              AuthUserGrantRoleRequest.newBuilder().setUser(user).setRole(role).build());
      case AuthChange.RevokeRole(String user, String role) ->
          new Call<>(
              AuthGrpc.getUserRevokeRoleMethod(),
              AuthUserRevokeRoleRequest.newBuilder().setName(user).setRole(role).build());
      case AuthChange.Enable(boolean enabled) ->
          enabled
              ? new Call<>(AuthGrpc.getAuthEnableMethod(), AuthEnableRequest.getDefaultInstance())
              : new Call<>(
                  AuthGrpc.getAuthDisableMethod(), AuthDisableRequest.getDefaultInstance());
    };
  }

  private static AuthUserAddRequest addUserRequest(String name, Optional<String> password) {
    return AuthUserAddRequest.newBuilder()
        .setName(name)
        .setPassword(password.orElse(""))
        .setOptions(UserAddOptions.newBuilder().setNoPassword(password.isEmpty()))
        .build();
  }

  private static io.coxswain.api.auth.Permission permission(Permission permission) {
    return io.coxswain.api.auth.Permission.newBuilder()
        .setPermType(
            switch (permission.access()) {
              case READ -> io.coxswain.api.auth.Permission.Type.READ;
              case WRITE -> io.coxswain.api.auth.Permission.Type.WRITE;
              case READ_WRITE -> io.coxswain.api.auth.Permission.Type.READWRITE;
            })
        .setKey(permission.key())
        .setRangeEnd(permission.rangeEnd())
        .build();
  }
}
