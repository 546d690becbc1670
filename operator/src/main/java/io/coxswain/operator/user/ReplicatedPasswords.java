package io.coxswain.operator.user;

import io.coxswain.crd.v1alpha1.UserSpec;
import io.coxswain.operator.storeclient.AuthState;
import io.coxswain.operator.view.ClusterView;
import io.coxswain.operator.view.LeaderView;
import io.coxswain.operator.view.PasswordCheck;
import java.util.List;
import java.util.Optional;

/// Compares a standby's provided passwords with those that it has replicated, because a promotion
/// sets the standby's own. The store does not reveal passwords, so the operator tries to log in.
public final class ReplicatedPasswords {
  private ReplicatedPasswords() {}

  /// One login for each user that has both a replicated and a provided password. The list is empty
  /// while authentication is off, because the store then rejects every login.
  public static List<PasswordCheck> passwordChecks(ClusterView view) {
    Optional<LeaderView> leader = view.confirmedLeader();
    Optional<AuthState> store =
        leader.flatMap(LeaderView::auth).filter(auth -> auth.summary().enabled());
    if (store.isEmpty()) {
      return List.of();
    }
    return view.spec().wantedUsers().stream()
        .filter(user -> hasPassword(store.get(), user))
        .flatMap(user ->
            ProvidedPasswords.of(view, user)
                .map(password ->
                    new PasswordCheck(
                        leader.orElseThrow().report().clusterId(),
                        store.get().summary().revision(),
                        user.name(),
                        password))
                .stream())
        .toList();
  }

  private static boolean hasPassword(AuthState store, UserSpec user) {
    AuthState.User stored = store.users().get(user.name());
    return stored != null && stored.hasPassword();
  }

  /// Whether the store has accepted or rejected every provided password.
  public static boolean areCompared(ClusterView view) {
    return view.memory().passwordChecks().keySet().containsAll(passwordChecks(view));
  }

  /// One message for each provided password that the store has rejected.
  public static List<String> differences(ClusterView view) {
    return passwordChecks(view).stream()
        .filter(login -> !view.memory().passwordChecks().getOrDefault(login, true))
        .map(login ->
            "user %s has another password in its passwordSecretRef".formatted(login.user()))
        .toList();
  }
}
