package io.coxswain.operator.user;

import io.coxswain.crd.v1alpha1.AuthSpec;
import io.coxswain.crd.v1alpha1.StandbyStatus;
import io.coxswain.crd.v1alpha1.UserSpec;
import io.coxswain.operator.storeclient.AuthState;
import io.coxswain.operator.storeclient.Permission;
import io.coxswain.operator.view.ClusterView;
import io.coxswain.operator.view.LeaderView;
import io.coxswain.operator.view.RetainedStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds inherited users: those replicated from the other cluster of a primary and standby pair,
/// and missing from this cluster's spec.
///
/// The status does not list the inherited users. It lists the users that the operator may delete,
/// and all others are kept. A user is therefore safe even if it is replicated just before a
/// promotion, or if the status is lost.
public final class InheritedUsers {
  private InheritedUsers() {}

  /// The names of the inherited users, sorted.
  public static List<String> of(ClusterView view, AuthState store) {
    if (view.spec().standby() == null && !wasPaired(view)) {
      return List.of();
    }
    List<String> declared = declaredUsers(view);
    return UserComparison.managedUsers(store).filter(user -> !declared.contains(user)).toList();
  }

  /// Whether the store has users that the spec lacks: inherited ones, or ones that await deletion.
  public static boolean hasUnlisted(ClusterView view, AuthState store) {
    List<String> listed = view.spec().wantedUsers().stream().map(UserSpec::name).toList();
    return !UserComparison.managedUsers(store).allMatch(listed::contains);
  }

  /// Whether the status, or a PVC in place of a lost status, records a primary and standby pair.
  public static boolean wasPaired(ClusterView view) {
    return view.status().standby() != null || RetainedStatus.onVolumes(view).paired();
  }

  /// The value of `status.standby.declaredUsers` in a primary. A user that is removed from the spec
  /// stays listed until it is deleted from the store.
  public static List<String> declaredUsers(ClusterView view) {
    Optional<List<String>> stored =
        view.confirmedLeader()
            .flatMap(LeaderView::auth)
            .map(store -> UserComparison.managedUsers(store).toList());
    Stream<String> earlier =
        Optional.ofNullable(view.status().standby())
            .map(StandbyStatus::declaredUsers)
            .orElse(List.of())
            .stream()
            .filter(user -> stored.isEmpty() || stored.get().contains(user));
    return Stream.concat(earlier, view.spec().wantedUsers().stream().map(UserSpec::name))
        .distinct()
        .sorted()
        .toList();
  }

  /// The ways in which a standby's spec disagrees with the replicated users. Additional users and
  /// permissions in the spec do not count, because applying them breaks no client.
  public static List<String> differences(AuthSpec spec, AuthState store) {
    List<String> differences = new ArrayList<>();
    if (spec.judgesCallers() != store.summary().enabled()) {
      differences.add("spec.auth.enabled differs");
    }
    for (String name : UserComparison.managedUsers(store).toList()) {
      Optional<UserSpec> user =
          spec.wantedUsers().stream().filter(one -> one.name().equals(name)).findFirst();
      if (user.isEmpty()) {
        differences.add("spec.auth.users lacks " + name);
      } else if (losesPermissions(user.get(), store)) {
        differences.add("user %s would lose permissions".formatted(name));
      } else if (changesLogin(user.get(), store)) {
        differences.add(
            "user %s would change between a password and a certificate".formatted(name));
      } else if (user.get().passwordSecretRef() == null && hasOnlyProvidedPassword(name, store)) {
        differences.add("user %s lacks passwordSecretRef".formatted(name));
      }
    }
    return differences;
  }

  private static boolean losesPermissions(UserSpec user, AuthState store) {
    List<Permission> wanted = RolePermissions.of(user);
    boolean keepsAll =
        store
            .roles()
            .getOrDefault(UserComparison.MANAGED_ROLE_PREFIX + user.name(), List.of())
            .stream()
            .allMatch(held ->
                wanted.contains(held)
                    || wanted.contains(held.withAddedAccess(Permission.Access.READ_WRITE)));
    return !user.mayDoEverything()
        && (!keepsAll
            || logins(user, store).stream()
                .anyMatch(login -> login.roles().contains(UserSpec.ROOT)));
  }

  private static boolean hasOnlyProvidedPassword(String user, AuthState store) {
    return !PasswordMarker.stored(store, user).isEmpty()
        && UserComparison.usernames(store, user).allMatch(user::equals);
  }

  private static boolean changesLogin(UserSpec user, AuthState store) {
    List<AuthState.User> logins = logins(user, store);
    return !logins.isEmpty()
        && logins.stream().noneMatch(login -> login.hasPassword() == user.hasPassword());
  }

  private static List<AuthState.User> logins(UserSpec user, AuthState store) {
    return UserComparison.usernames(store, user.name())
        .map(name -> Objects.requireNonNull(store.users().get(name)))
        .toList();
  }
}
