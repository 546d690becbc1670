package io.coxswain.server.sim.features;

import static io.coxswain.server.sim.model.AuthModel.ROOT;
import static io.coxswain.server.sim.model.KeyHistory.UNBOUNDED;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.coxswain.api.auth.Permission;
import io.coxswain.api.auth.UserAddOptions;
import io.coxswain.api.etcd.AuthDisableRequest;
import io.coxswain.api.etcd.AuthEnableRequest;
import io.coxswain.api.etcd.AuthGrpc;
import io.coxswain.api.etcd.AuthRoleAddRequest;
import io.coxswain.api.etcd.AuthRoleDeleteRequest;
import io.coxswain.api.etcd.AuthRoleGetRequest;
import io.coxswain.api.etcd.AuthRoleGrantPermissionRequest;
import io.coxswain.api.etcd.AuthRoleListRequest;
import io.coxswain.api.etcd.AuthRoleRevokePermissionRequest;
import io.coxswain.api.etcd.AuthStatusRequest;
import io.coxswain.api.etcd.AuthUserAddRequest;
import io.coxswain.api.etcd.AuthUserChangePasswordRequest;
import io.coxswain.api.etcd.AuthUserDeleteRequest;
import io.coxswain.api.etcd.AuthUserGetRequest;
import io.coxswain.api.etcd.AuthUserGrantRoleRequest;
import io.coxswain.api.etcd.AuthUserListRequest;
import io.coxswain.api.etcd.AuthUserRevokeRoleRequest;
import io.coxswain.api.etcd.AuthenticateRequest;
import io.coxswain.server.sim.SeededRandomness;
import io.coxswain.server.sim.model.AuthModel;
import io.coxswain.server.sim.model.Passwords;
import io.coxswain.server.statemachine.contract.RequestKind;
import io.grpc.MethodDescriptor;
import java.util.List;

/// Random requests of the Auth service, and repairs that keep most other requests authorized.
final class UserRequests {
  private static final List<String> ROLES = List.of("all", "some");

  private final Session session;
  private final SeededRandomness random;
  private final boolean switchesAuthentication;

  /// @param switchesAuthentication false if `AuthClients` enables it, and relies on it
  UserRequests(Session session, boolean switchesAuthentication) {
    this.session = session;
    this.random = session.random();
    this.switchesAuthentication = switchesAuthentication;
  }

  void repair() {
    AuthModel auth = session.state().auth();
    String role = ROLES.getFirst();
    repairUser(auth, ROOT, ROOT);
    if (!auth.hasRole(role)) {
      session.propose(
          RequestKind.AUTH_ROLE_ADD, AuthRoleAddRequest.newBuilder().setName(role).build());
    } else if (auth.role(role).isEmpty()) {
      Permission.Builder all =
          Permission.newBuilder()
              .setPermType(Permission.Type.READWRITE)
              .setRangeEnd(UNBOUNDED)
              .setKey(ByteString.copyFromUtf8(Session.PREFIXES.get(random.below(2))));
      session.propose(
          RequestKind.AUTH_ROLE_GRANT_PERMISSION,
          AuthRoleGrantPermissionRequest.newBuilder().setName(role).setPerm(all).build());
    }
    repairUser(auth, random.oneOf(Session.USERS), role);
    if (switchesAuthentication && !auth.isEnabled()) {
      call(AuthGrpc.getAuthEnableMethod(), AuthEnableRequest.getDefaultInstance());
    }
  }

  private void repairUser(AuthModel auth, String name, String role) {
    AuthModel.Account account = auth.find(name).orElse(null);
    if (account == null) {
      session.propose(
          RequestKind.AUTH_USER_ADD,
          AuthUserAddRequest.newBuilder()
              .setName(name)
              .setHashedPassword(Passwords.USUAL_ENCODED)
              .build());
    } else if (account.noPassword()) {
      if (name.equals(ROOT)) {
        session.propose(RequestKind.AUTH_DISABLE, AuthDisableRequest.getDefaultInstance());
      }
      session.propose(
          RequestKind.AUTH_USER_DELETE, AuthUserDeleteRequest.newBuilder().setName(name).build());
    } else if (!Passwords.matches(account.hash(), Passwords.USUAL)) {
      session.propose(
          RequestKind.AUTH_USER_CHANGE_PASSWORD,
          AuthUserChangePasswordRequest.newBuilder()
              .setName(name)
              .setHashedPassword(Passwords.USUAL_ENCODED)
              .build());
    } else if (account.roles().isEmpty()) {
      session.propose(
          RequestKind.AUTH_USER_GRANT_ROLE,
          AuthUserGrantRoleRequest.newBuilder().setUser(name).setRole(role).build());
    }
  }

  void send() {
    String user = random.oneOf(List.of("ann", "bob", "eve", "eve"));
    String role = ROLES.get(random.chance(0.25) ? 0 : 1);
    switch (random.below(3)) {
      case 0 -> changeUser(user, role);
      case 1 -> changeRole(role);
      default -> read(user, role);
    }
  }

  private void changeUser(String user, String role) {
    String hash = random.chance(0.5) ? Passwords.USUAL_ENCODED : "";
    switch (random.below(7)) {
      case 0, 1 ->
          call(
              AuthGrpc.getUserAddMethod(),
              AuthUserAddRequest.newBuilder()
                  .setName(user)
                  .setPassword(password())
                  .setHashedPassword(hash)
                  .setOptions(UserAddOptions.newBuilder().setNoPassword(random.chance(0.4)))
                  .build());
      case 2 ->
          call(
              AuthGrpc.getUserDeleteMethod(),
              AuthUserDeleteRequest.newBuilder().setName(user).build());
      case 3 ->
          call(
              AuthGrpc.getUserChangePasswordMethod(),
              AuthUserChangePasswordRequest.newBuilder()
                  .setName(user)
                  .setPassword(password())
                  .setHashedPassword(hash)
                  .build());
      case 4 ->
          call(
              AuthGrpc.getUserRevokeRoleMethod(),
              AuthUserRevokeRoleRequest.newBuilder().setName(user).setRole(role).build());
      default ->
          call(
              AuthGrpc.getUserGrantRoleMethod(),
              AuthUserGrantRoleRequest.newBuilder().setUser(user).setRole(role).build());
    }
  }

  private void changeRole(String role) {
    ByteString key = session.key();
    Permission permission =
        Permission.newBuilder()
            .setPermTypeValue(random.below(3))
            .setKey(key)
            .setRangeEnd(session.endFrom(key))
            .build();
    switch (random.below(switchesAuthentication ? 10 : 9)) {
      case 0, 1 ->
          call(AuthGrpc.getRoleAddMethod(), AuthRoleAddRequest.newBuilder().setName(role).build());
      case 2 ->
          call(
              AuthGrpc.getRoleDeleteMethod(),
              AuthRoleDeleteRequest.newBuilder().setRole(role).build());
      case 3, 4 -> {
        AuthModel auth = session.state().auth();
        Permission held =
            auth.hasRole(role) && !auth.role(role).isEmpty()
                ? random.oneOf(auth.role(role))
                : permission;
        call(
            AuthGrpc.getRoleRevokePermissionMethod(),
            AuthRoleRevokePermissionRequest.newBuilder()
                .setRole(role)
                .setKey(held.getKey())
                .setRangeEnd(held.getRangeEnd())
                .build());
      }
      case 9 -> call(AuthGrpc.getAuthDisableMethod(), AuthDisableRequest.getDefaultInstance());
      default ->
          call(
              AuthGrpc.getRoleGrantPermissionMethod(),
              AuthRoleGrantPermissionRequest.newBuilder()
                  .setName(role)
                  .setPerm(permission)
                  .build());
    }
  }

  private void read(String user, String role) {
    switch (random.below(6)) {
      case 0 -> call(AuthGrpc.getAuthStatusMethod(), AuthStatusRequest.getDefaultInstance());
      case 1 ->
          call(AuthGrpc.getUserGetMethod(), AuthUserGetRequest.newBuilder().setName(user).build());
      case 2 -> call(AuthGrpc.getUserListMethod(), AuthUserListRequest.getDefaultInstance());
      case 3 ->
          call(AuthGrpc.getRoleGetMethod(), AuthRoleGetRequest.newBuilder().setRole(role).build());
      case 4 -> call(AuthGrpc.getRoleListMethod(), AuthRoleListRequest.getDefaultInstance());
      default ->
          call(
              AuthGrpc.getAuthenticateMethod(),
              AuthenticateRequest.newBuilder().setName(user).setPassword(password()).build());
    }
  }

  private String password() {
    return random.oneOf(List.of(Passwords.USUAL, "other", ""));
  }

  private <Q extends Message> void call(MethodDescriptor<Q, ? extends Message> method, Q request) {
    session.client().call(session.administrator(), method, request);
  }
}
