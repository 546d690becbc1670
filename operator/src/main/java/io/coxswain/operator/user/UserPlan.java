package io.coxswain.operator.user;

import io.coxswain.operator.storeclient.AuthChange;
import io.coxswain.operator.storeclient.AuthState;
import io.coxswain.operator.view.ClusterView;
import io.coxswain.operator.view.LeaderView;
import java.util.List;
import java.util.Optional;

/// What is still to be done until the store has the users that the spec asks for.
///
/// @param tasks in this order
/// @param taken users of the spec whose names somebody in the store has whom the operator has not made
/// @param awaited what has to be there before
public record UserPlan(List<Task> tasks, List<String> taken, List<String> awaited) {
  /// Changes that belong together.
  ///
  /// @param user whom they are about; empty: everybody
  /// @param text what they are for
  /// @param forgets whether the user is no longer wanted, and its Secret goes first
  public record Task(
      Optional<String> user, String text, List<AuthChange> changes, boolean forgets) {
    public Task {
      changes = List.copyOf(changes);
    }
  }

  public UserPlan {
    tasks = List.copyOf(tasks);
    taken = List.copyOf(taken);
    awaited = List.copyOf(awaited);
  }

  /// Empty: it can't be seen who is there now.
  public static Optional<UserPlan> of(ClusterView view) {
    return view.confirmedLeader().flatMap(LeaderView::auth).map(store -> of(view, store));
  }

  /// The names that a user of the spec has in the store: several while its password is rotated.
  public static List<String> usernames(AuthState store, String user) {
    return UserComparison.usernames(store, user).toList();
  }

  /// @param store the users and roles that it has, or had
  public static UserPlan of(ClusterView view, AuthState store) {
    return new UserComparison(view, store).plan();
  }
}
