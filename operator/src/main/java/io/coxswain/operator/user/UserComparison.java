package io.coxswain.operator.user;

import io.coxswain.crd.v1alpha1.UserSpec;
import io.coxswain.operator.storeclient.AuthChange;
import io.coxswain.operator.storeclient.AuthState;
import io.coxswain.operator.storeclient.Credentials;
import io.coxswain.operator.storeclient.Permission;
import io.coxswain.operator.user.UserPlan.Task;
import io.coxswain.operator.view.ClusterView;
import io.coxswain.operator.view.PodView;
import io.coxswain.operator.view.SecretView;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Compares the users in the spec with those in the store, and builds a [UserPlan].
final class UserComparison {
  /// An empty marker role which records that the operator enabled authentication, and so may
  /// disable it. Without the marker, the operator never disables authentication.
  static final String AUTH_MARKER_ROLE = "coxswain";

  /// The prefix of operator-managed roles, which is followed by the user's name.
  static final String MANAGED_ROLE_PREFIX = "coxswain:";

  /// How long the previous password stays valid after a rotation.
  private static final Duration GRACE = Duration.ofDays(1);

  private final ClusterView view;
  private final AuthState store;
  private final List<Task> tasks = new ArrayList<>();
  private final List<String> taken = new ArrayList<>();
  private final List<String> awaited = new ArrayList<>();

  UserComparison(ClusterView view, AuthState store) {
    this.view = view;
    this.store = store;
  }

  /// The credentials with which a client authenticates as a user.
  ///
  /// @param password empty if the client presents a certificate
  /// @param since when the password or certificate was created
  /// @param marker present if the password is provided rather than generated
  private record Login(
      String username, Optional<String> password, Instant since, Optional<PasswordMarker> marker) {}

  private Optional<Login> login(UserSpec user) {
    if (user.passwordSecretRef() != null) {
      return ProvidedPasswords.of(view, user)
          .flatMap(password ->
              PasswordMarker.forPassword(view, store, user.name(), password)
                  .map(marker ->
                      new Login(
                          user.name(),
                          Optional.of(password),
                          marker.since(),
                          Optional.of(marker))));
    }
    if (user.hasPassword()) {
      return Logins.of(view, user)
          .map(found ->
              new Login(
                  found.username(),
                  Optional.of(found.password()),
                  found.createdAt(),
                  Optional.empty()));
    }
    Instant since =
        Logins.secret(view, user)
            .flatMap(SecretView::keyedCertificate)
            .map(keyed -> keyed.certificate().getNotBefore().toInstant())
            .orElse(view.now());
    return Optional.of(new Login(user.name(), Optional.empty(), since, Optional.empty()));
  }

  UserPlan plan() {
    List<UserSpec> wanted = view.spec().wantedUsers();
    List<String> kept = UnlistedUsers.kept(view, store);
    if (view.spec().wantsAuthOff()) {
      planDisableAuth();
    }
    wanted.forEach(this::planUpdate);
    managedUsers(store)
        .filter(name -> wanted.stream().noneMatch(user -> user.name().equals(name)))
        .filter(name -> !kept.contains(name))
        .forEach(this::planRemoval);
    if (view.spec().wantsAuthOn()) {
      planEnableAuth();
    }
    return new UserPlan(tasks, taken, awaited);
  }

  /// The users that an operator has created, by their names in a spec.
  static Stream<String> managedUsers(AuthState store) {
    return store.roles().keySet().stream()
        .filter(role -> role.startsWith(MANAGED_ROLE_PREFIX))
        .map(role -> role.substring(MANAGED_ROLE_PREFIX.length()))
        .sorted();
  }

  private void planDisableAuth() {
    if (store.roles().containsKey(AUTH_MARKER_ROLE)) {
      tasks.add(
          new Task(
              Optional.empty(),
              "disabling authentication",
              List.of(new AuthChange.Enable(false), new AuthChange.DeleteRole(AUTH_MARKER_ROLE)),
              false));
    }
  }

  /// Enables authentication once everything else is ready. Enabling it earlier would lock out
  /// clients whose users do not exist yet. It would also lock the operator out of members without
  /// TLS.
  private void planEnableAuth() {
    if (UserPlan.isEnabledByOperator(store)) {
      return;
    }
    view.pods().values().stream()
        .filter(pod -> !pod.template().transport().acceptsTls())
        .map(PodView::name)
        .forEach(pod -> awaited.add("TLS on " + pod));
    if (tasks.isEmpty() && taken.isEmpty() && awaited.isEmpty()) {
      tasks.add(enableWithRootOnly());
    }
  }

  Task enableWithRootOnly() {
    List<AuthChange> changes = new ArrayList<>();
    ensureRootUser(changes);
    if (!store.roles().containsKey(AUTH_MARKER_ROLE)) {
      changes.add(new AuthChange.AddRole(AUTH_MARKER_ROLE));
    }
    changes.add(new AuthChange.Enable(true));
    return new Task(Optional.empty(), "enabling authentication", changes, false);
  }

  private void planUpdate(UserSpec user) {
    Optional<Login> login = login(user);
    if (login.filter(found -> isNameTaken(user, found)).isPresent()) {
      taken.add(user.name());
      return;
    }
    if (login.isEmpty() || !Logins.isSecretReady(view, user)) {
      String secret = view.names().userSecret(user.name());
      boolean foreign = view.secrets().containsKey(secret) && Logins.secret(view, user).isEmpty();
      awaited.add(
          "Secret %s%s"
              .formatted(
                  secret,
                  foreign ? ", which exists but was not created by the operator: rename it" : ""));
    }
    List<AuthChange> changes =
        login.map(found -> changes(user, found)).orElseGet(() -> changesWithoutPassword(user));
    if (!changes.isEmpty()) {
      tasks.add(
          new Task(
              Optional.of(user.name()),
              "updating user %s to match the spec".formatted(user.name()),
              changes,
              false));
    }
  }

  /// Updates the permissions of a user whose password is unknown, so that a missing Secret does not
  /// delay a revocation.
  private List<AuthChange> changesWithoutPassword(UserSpec user) {
    List<AuthChange> changes = new ArrayList<>();
    String role = MANAGED_ROLE_PREFIX + user.name();
    if (store.roles().containsKey(role)) {
      addPermissionChanges(role, RolePermissions.of(user), changes);
      usernames(store, user.name()).forEach(name -> setRoles(name, wantedRoles(user), changes));
    }
    return changes;
  }

  private static List<String> wantedRoles(UserSpec user) {
    String role = MANAGED_ROLE_PREFIX + user.name();
    return user.mayDoEverything() ? List.of(role, UserSpec.ROOT) : List.of(role);
  }

  /// Whether a user that the operator did not create has this username. A user without roles may be
  /// the operator's own, because roles are granted after a user is created.
  private boolean isNameTaken(UserSpec user, Login login) {
    AuthState.User existing = store.users().get(login.username());
    if (existing == null) {
      return false;
    }
    boolean unfinished =
        existing.roles().isEmpty()
            && (existing.hasPassword() == login.password().isPresent() || mustRecreate(login));
    return !unfinished && !existing.roles().contains(MANAGED_ROLE_PREFIX + user.name());
  }

  private List<AuthChange> changes(UserSpec user, Login login) {
    String role = MANAGED_ROLE_PREFIX + user.name();
    List<AuthChange> changes = new ArrayList<>();
    // Create the role first, because a removal finds the operator's users by their roles.
    addPermissionChanges(role, RolePermissions.of(user), changes);
    if (user.name().equals(UserSpec.ROOT)) {
      ensureRootUser(changes);
    }
    List<String> roles = wantedRoles(user);
    addLoginChanges(login, roles, changes);
    deleteUnusedMarkers(user, login, changes);
    unfinishedUsernames(user.name())
        .filter(name -> !name.equals(login.username()))
        .forEach(name -> changes.add(new AuthChange.DeleteUser(name)));
    boolean replaced = !view.now().isBefore(login.since().plus(GRACE));
    usernames(store, user.name())
        .filter(earlier -> !earlier.equals(login.username()))
        .forEach(earlier -> {
          if (replaced) {
            changes.add(new AuthChange.DeleteUser(earlier));
          } else {
            setRoles(earlier, roles, changes);
          }
        });
    return changes;
  }

  /// Creates or updates the store user. The old marker is revoked before the password changes, and
  /// the new one is granted last, so that a granted marker is correct after a crash at any point.
  private void addLoginChanges(Login login, List<String> roles, List<AuthChange> changes) {
    String name = login.username();
    Optional<String> newMarker =
        login.marker().filter(marker -> !marker.isGranted(store)).map(PasswordMarker::role);
    newMarker
        .filter(role -> !store.roles().containsKey(role))
        .ifPresent(role -> changes.add(new AuthChange.AddRole(role)));
    boolean recreate = mustRecreate(login);
    if (recreate) {
      changes.add(new AuthChange.DeleteUser(name));
    }
    if (recreate || !store.users().containsKey(name)) {
      changes.add(new AuthChange.AddUser(name, login.password()));
      roles.forEach(role -> changes.add(new AuthChange.GrantRole(name, role)));
    } else {
      if (newMarker.isPresent()) {
        rolesOf(name).stream()
            .filter(PasswordMarker::isMarker)
            .forEach(role -> changes.add(new AuthChange.RevokeRole(name, role)));
        changes.add(new AuthChange.ChangePassword(name, login.password().orElseThrow()));
      }
      setRoles(name, roles, changes);
    }
    newMarker.ifPresent(role -> changes.add(new AuthChange.GrantRole(name, role)));
  }

  /// Whether a user must be recreated because it switches between a certificate and a provided
  /// password. In the etcd API, whether a user has a password is fixed when the user is created.
  private boolean mustRecreate(Login login) {
    AuthState.User existing = store.users().get(login.username());
    return existing != null
        && existing.hasPassword() != login.password().isPresent()
        && (login.marker().isPresent()
            || !PasswordMarker.stored(store, login.username()).isEmpty());
  }

  private void deleteUnusedMarkers(UserSpec user, Login login, List<AuthChange> changes) {
    AuthState.User existing = store.users().get(user.name());
    boolean earlierPasswordRemains =
        login.marker().isEmpty() && existing != null && existing.hasPassword();
    if (!earlierPasswordRemains) {
      PasswordMarker.stored(store, user.name()).stream()
          .filter(marker -> !login.marker().equals(Optional.of(marker)))
          .forEach(marker -> changes.add(new AuthChange.DeleteRole(marker.role())));
    }
  }

  private void setRoles(String username, List<String> roles, List<AuthChange> changes) {
    List<String> held = rolesOf(username);
    roles.stream()
        .filter(role -> !held.contains(role))
        .forEach(role -> changes.add(new AuthChange.GrantRole(username, role)));
    held.stream()
        .filter(role -> !roles.contains(role) && !PasswordMarker.isMarker(role))
        .forEach(role -> changes.add(new AuthChange.RevokeRole(username, role)));
  }

  /// Ensures that the `root` user exists. The operator's certificate authenticates it as this user.
  private void ensureRootUser(List<AuthChange> changes) {
    if (!store.users().containsKey(UserSpec.ROOT)) {
      changes.add(new AuthChange.AddUser(UserSpec.ROOT, Optional.empty()));
    }
    if (!rolesOf(UserSpec.ROOT).contains(UserSpec.ROOT)) {
      changes.add(new AuthChange.GrantRole(UserSpec.ROOT, UserSpec.ROOT));
    }
  }

  private void addPermissionChanges(
      String role, List<Permission> wanted, List<AuthChange> changes) {
    List<Permission> present = store.roles().get(role);
    if (present == null) {
      changes.add(new AuthChange.AddRole(role));
      present = List.of();
    }
    for (Permission permission : wanted) {
      if (!present.contains(permission)) {
        changes.add(new AuthChange.Grant(role, permission));
      }
    }
    for (Permission permission : present) {
      if (wanted.stream().noneMatch(permission::hasSameRange)) {
        changes.add(new AuthChange.Revoke(role, permission));
      }
    }
  }

  private List<String> rolesOf(String username) {
    return Optional.ofNullable(store.users().get(username))
        .map(AuthState.User::roles)
        .orElse(List.of());
  }

  /// The current and previous store usernames of a user in the spec.
  static Stream<String> usernames(AuthState store, String user) {
    return store.users().entrySet().stream()
        .filter(entry -> entry.getValue().roles().contains(MANAGED_ROLE_PREFIX + user))
        .map(Map.Entry::getKey)
        .filter(name -> name.equals(user) || Credentials.isUsernameFor(user, name))
        .sorted();
  }

  /// The generated usernames that have no role yet. An operator that crashes between creating such
  /// a user and granting its role also loses the password, so nobody can use the user.
  private Stream<String> unfinishedUsernames(String user) {
    return store.users().keySet().stream()
        .filter(name -> Credentials.isUsernameFor(user, name) && rolesOf(name).isEmpty())
        .sorted();
  }

  /// Whether the operator created a user under its name in the spec, and stopped before it granted
  /// the role. Such a user has a certificate or a provided password.
  private boolean isUnfinishedUnderOwnName(String user) {
    AuthState.User existing = store.users().get(user);
    return existing != null
        && existing.roles().isEmpty()
        && usernames(store, user).findAny().isEmpty()
        && (!existing.hasPassword() || !PasswordMarker.stored(store, user).isEmpty());
  }

  private void planRemoval(String user) {
    List<AuthChange> changes = new ArrayList<>();
    Stream.concat(usernames(store, user), unfinishedUsernames(user))
        .forEach(name -> changes.add(new AuthChange.DeleteUser(name)));
    if (isUnfinishedUnderOwnName(user)) {
      changes.add(new AuthChange.DeleteUser(user));
    }
    AuthState.User operator = store.users().get(UserSpec.ROOT);
    if (user.equals(UserSpec.ROOT)
        && operator != null
        && !operator.hasPassword()
        && operator.roles().equals(List.of(UserSpec.ROOT))) {
      changes.add(new AuthChange.DeleteUser(UserSpec.ROOT));
    }
    PasswordMarker.stored(store, user)
        .forEach(marker -> changes.add(new AuthChange.DeleteRole(marker.role())));
    // Delete the role last. If this reconcile is interrupted, the remaining role tells the next one
    // that the removal is unfinished.
    changes.add(new AuthChange.DeleteRole(MANAGED_ROLE_PREFIX + user));
    tasks.add(new Task(Optional.of(user), "deleting user " + user, changes, true));
  }
}
