package io.coxswain.operator.user;

import io.coxswain.operator.storeclient.AuthChange;
import io.coxswain.operator.storeclient.AuthState;
import io.coxswain.operator.view.ClusterView;
import java.util.List;
import java.util.Optional;

/// The remaining changes that make the store's users match the spec.
///
/// @param tasks the tasks, in execution order
/// @param taken the users in the spec whose names collide with store users that the operator did
///     not create
/// @param awaited descriptions of the missing prerequisites, such as Secrets
public record UserPlan(List<Task> tasks, List<String> taken, List<String> awaited) {
  /// A group of related changes.
  ///
  /// @param user the affected user, or empty for a cluster-wide change
  /// @param text describes the task in messages
  /// @param forgets whether the task deletes the user, whose Secret must be deleted first
  public record Task(
      Optional<String> user, String text, List<AuthChange> changes, boolean forgets) {
    public Task {
      changes = List.copyOf(changes);
    }

    public boolean disablesAuth() {
      return changes.contains(new AuthChange.Enable(false));
    }
  }

  public UserPlan {
    tasks = List.copyOf(tasks);
    taken = List.copyOf(taken);
    awaited = List.copyOf(awaited);
  }

  /// Computes the plan, or returns empty if the store's current users are unknown.
  public static Optional<UserPlan> of(ClusterView view) {
    return view.confirmedAuth().map(store -> of(view, store));
  }

  /// The names that a user of the spec has in the store: several while its password is rotated.
  public static List<String> usernames(AuthState store, String user) {
    return UserComparison.usernames(store, user).toList();
  }

  /// @param store the store's current or last known users and roles
  public static UserPlan of(ClusterView view, AuthState store) {
    return new UserComparison(view, store).plan();
  }

  /// The task that enables authentication, which needs no user but `root`.
  public static Task enableWithRootOnly(ClusterView view, AuthState store) {
    return new UserComparison(view, store).enableWithRootOnly();
  }

  /// Whether authentication is on because an operator has enabled it.
  public static boolean isEnabledByOperator(AuthState store) {
    return store.summary().enabled() && store.roles().containsKey(UserComparison.AUTH_MARKER_ROLE);
  }
}
