package io.coxswain.operator.user;

import io.coxswain.crd.v1alpha1.ConnectionStatus;
import io.coxswain.crd.v1alpha1.UserSpec;
import io.coxswain.operator.storeclient.AuthState;
import io.coxswain.operator.view.ClusterView;
import java.util.List;

/// Decides which of the operator's users stay although the spec does not list them.
public final class UnlistedUsers {
  private UnlistedUsers() {}

  /// The users that keep their roles, limits and Secrets, sorted. With `spec.auth`, those are the
  /// [InheritedUsers]. Without it all users stay, because the field is easily lost by mistake. The
  /// root user goes when nothing else is left and authentication is off.
  public static List<String> kept(ClusterView view, AuthState store) {
    if (view.spec().auth() != null) {
      return InheritedUsers.of(view, store);
    }
    List<String> all = UserComparison.managedUsers(store).toList();
    return all.equals(List.of(UserSpec.ROOT)) && !store.summary().enabled() ? List.of() : all;
  }

  /// The users whose Secrets the operator renews while `spec.auth` is missing. The status remembers
  /// them while the store's users are unknown.
  ///
  /// @param managedElsewhere whether another operator creates the users. This one may then never
  ///     have had their Secrets.
  public static List<String> withoutAuthSpec(ClusterView view, boolean managedElsewhere) {
    if (view.spec().auth() != null) {
      return List.of();
    }
    List<String> published =
        view.status().connectionUsers().stream().map(ConnectionStatus.User::name).toList();
    return view.lastKnownAuth().map(store -> kept(view, store)).orElse(published).stream()
        .filter(user -> !managedElsewhere || published.contains(user))
        .toList();
  }
}
