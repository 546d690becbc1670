package io.coxswain.server.sim.model;

import static io.coxswain.server.base.fault.RequestFailed.rejectIf;
import static io.coxswain.server.sim.model.KeyHistory.BYTEWISE;
import static io.coxswain.server.sim.model.KeyHistory.isWithin;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.coxswain.api.auth.Permission;
import io.coxswain.api.error.WireError;
import io.coxswain.api.etcd.AuthDisableRequest;
import io.coxswain.api.etcd.AuthEnableRequest;
import io.coxswain.api.etcd.AuthRoleAddRequest;
import io.coxswain.api.etcd.AuthRoleDeleteRequest;
import io.coxswain.api.etcd.AuthRoleGrantPermissionRequest;
import io.coxswain.api.etcd.AuthRoleRevokePermissionRequest;
import io.coxswain.api.etcd.AuthUserAddRequest;
import io.coxswain.api.etcd.AuthUserChangePasswordRequest;
import io.coxswain.api.etcd.AuthUserDeleteRequest;
import io.coxswain.api.etcd.AuthUserGrantRoleRequest;
import io.coxswain.api.etcd.AuthUserRevokeRoleRequest;
import io.coxswain.api.etcd.InternalAuthenticateRequest;
import io.coxswain.server.base.fault.RequestFailed;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Users and roles at one moment. A change returns a copy.
public final class AuthModel {
  public static final String ROOT = "root";

  final SortedMap<String, Account> users = new TreeMap<>();
  final SortedMap<String, List<Permission>> roles = new TreeMap<>();
  private boolean enabled;
  private long revision = 1;

  /// @param hash bcrypt's text; empty if no password is right
  /// @param roles sorted
  public record Account(String hash, boolean noPassword, List<String> roles) {
    Account withRoles(Stream<String> held) {
      return new Account(hash, noPassword, held.sorted().toList());
    }

    Account without(String role) {
      return withRoles(roles.stream().filter(held -> !held.equals(role)));
    }

    Account withHash(String base64) {
      return noPassword
          ? this
          : new Account(new String(Base64.getDecoder().decode(base64), UTF_8), false, roles);
    }
  }

  public boolean isEnabled() {
    return enabled;
  }

  public long revision() {
    return revision;
  }

  public Optional<Account> find(String user) {
    return Optional.ofNullable(users.get(user));
  }

  public boolean hasRole(String name) {
    return roles.containsKey(name);
  }

  public boolean holds(String user, String role) {
    return find(user).filter(account -> account.roles().contains(role)).isPresent();
  }

  Account user(String name) {
    return find(name).orElseThrow(() -> new RequestFailed(WireError.USER_NOT_FOUND));
  }

  public List<Permission> role(String name) {
    return Optional.ofNullable(roles.get(name))
        .orElseThrow(() -> new RequestFailed(WireError.ROLE_NOT_FOUND));
  }

  private AuthModel copy() {
    AuthModel copy = new AuthModel();
    copy.users.putAll(users);
    copy.roles.putAll(roles);
    copy.enabled = enabled;
    copy.revision = revision;
    return copy;
  }

  /// The users after a restore with `--users=lock`.
  AuthModel locked() {
    AuthModel next = copy();
    next.users.replaceAll((_, account) -> account.withRoles(Stream.empty()));
    next.users.put(ROOT, new Account("", true, List.of(ROOT)));
    next.enabled = true;
    next.revision++;
    return next;
  }

  AuthModel after(Message request) {
    AuthModel next = copy();
    switch (request) {
      case AuthEnableRequest _ -> {
        rejectIf(find(ROOT).isEmpty(), WireError.ROOT_USER_NOT_EXIST);
        rejectIf(!holds(ROOT, ROOT), WireError.ROOT_ROLE_NOT_EXIST);
        next.enabled = true;
      }
      case AuthDisableRequest _ -> {
        next.revision += enabled ? 1 : 0;
        next.enabled = false;
      }
      case InternalAuthenticateRequest login -> {
        rejectIf(!enabled, WireError.AUTH_NOT_ENABLED);
        var _ = user(login.getName());
      }
      case AuthUserGrantRoleRequest grant when holds(grant.getUser(), grant.getRole()) -> {}
      default -> {
        next.changeUserOrRole(request);
        next.revision++;
      }
    }
    return next;
  }

  private void changeUserOrRole(Message request) {
    switch (request) {
      case AuthUserAddRequest add -> {
        rejectIf(users.containsKey(add.getName()), WireError.USER_ALREADY_EXIST);
        users.put(
            add.getName(),
            new Account("", add.getOptions().getNoPassword(), List.of())
                .withHash(add.getHashedPassword()));
      }
      case AuthUserDeleteRequest delete -> {
        rejectIf(enabled && delete.getName().equals(ROOT), WireError.INVALID_AUTH_MGMT);
        rejectIf(users.remove(delete.getName()) == null, WireError.USER_NOT_FOUND);
      }
      case AuthUserChangePasswordRequest change ->
          users.put(change.getName(), user(change.getName()).withHash(change.getHashedPassword()));
      case AuthUserGrantRoleRequest grant -> {
        Account account = user(grant.getUser());
        rejectIf(
            !grant.getRole().equals(ROOT) && !hasRole(grant.getRole()), WireError.ROLE_NOT_FOUND);
        users.put(
            grant.getUser(),
            account.withRoles(Stream.concat(account.roles().stream(), Stream.of(grant.getRole()))));
      }
      case AuthUserRevokeRoleRequest revoke -> {
        rejectIf(
            enabled && revoke.getName().equals(ROOT) && revoke.getRole().equals(ROOT),
            WireError.INVALID_AUTH_MGMT);
        Account account = user(revoke.getName());
        rejectIf(!account.roles().contains(revoke.getRole()), WireError.ROLE_NOT_GRANTED);
        users.put(revoke.getName(), account.without(revoke.getRole()));
      }
      default -> changeRole(request);
    }
  }

  private void changeRole(Message request) {
    switch (request) {
      case AuthRoleAddRequest add ->
          rejectIf(
              roles.putIfAbsent(add.getName(), List.of()) != null, WireError.ROLE_ALREADY_EXIST);
      case AuthRoleDeleteRequest delete -> {
        rejectIf(enabled && delete.getRole().equals(ROOT), WireError.INVALID_AUTH_MGMT);
        rejectIf(roles.remove(delete.getRole()) == null, WireError.ROLE_NOT_FOUND);
        users.replaceAll((_, account) -> account.without(delete.getRole()));
      }
      case AuthRoleGrantPermissionRequest grant -> {
        Permission added = grant.getPerm();
        rejectIf(
            !isWithin(added.getKey(), added.getKey(), added.getRangeEnd()),
            WireError.INVALID_AUTH_MGMT);
        roles.put(
            grant.getName(),
            Stream.concat(
                    others(grant.getName(), added.getKey(), added.getRangeEnd()), Stream.of(added))
                .sorted(Comparator.comparing(Permission::getKey, BYTEWISE))
                .toList());
      }
      case AuthRoleRevokePermissionRequest revoke -> {
        List<Permission> rest =
            others(revoke.getRole(), revoke.getKey(), revoke.getRangeEnd()).toList();
        rejectIf(rest.equals(roles.put(revoke.getRole(), rest)), WireError.PERMISSION_NOT_GRANTED);
      }
      default -> throw new AssertionError("the model does not know " + request.getClass());
    }
  }

  private Stream<Permission> others(String role, ByteString key, ByteString end) {
    return role(role).stream()
        .filter(each -> !each.getKey().equals(key) || !each.getRangeEnd().equals(end));
  }
}
