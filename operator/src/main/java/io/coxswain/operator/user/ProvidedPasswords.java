package io.coxswain.operator.user;

import com.google.common.base.CharMatcher;
import io.coxswain.crd.v1alpha1.UserSpec;
import io.coxswain.crd.v1alpha1.UserSpec.PasswordSecretRef;
import io.coxswain.operator.view.ClusterView;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/// Reads and validates the passwords that `passwordSecretRef` names.
public final class ProvidedPasswords {
  /// The maximum length of a password, which is bcrypt's limit.
  private static final int BYTES_MAX = 72;

  private ProvidedPasswords() {}

  /// One message for each user whose password Secret is unusable.
  public static List<String> problems(ClusterView view) {
    return view.spec().wantedUsers().stream()
        .flatMap(user ->
            Optional.ofNullable(user.passwordSecretRef())
                .flatMap(source -> problem(view, source))
                .map(problem ->
                    "the password of user %s is unusable: %s".formatted(user.name(), problem))
                .stream())
        .toList();
  }

  /// The user's provided password. While its source is unusable, this is the last copy in the user's
  /// own Secret, if there is one.
  static Optional<String> of(ClusterView view, UserSpec user) {
    return Optional.ofNullable(user.passwordSecretRef())
        .flatMap(
            source -> problem(view, source).isEmpty() ? read(view, source) : lastCopy(view, user));
  }

  private static Optional<String> lastCopy(ClusterView view, UserSpec user) {
    return Logins.secret(view, user)
        .filter(secret -> secret.entry(Logins.USERNAME).equals(user.name()))
        .map(secret -> secret.utf8Data().get(Logins.PASSWORD))
        .filter(ProvidedPasswords::isValid);
  }

  private static Optional<String> read(ClusterView view, PasswordSecretRef source) {
    return Optional.ofNullable(view.sources().secrets().get(source.name()))
        .map(secret -> secret.utf8Data().get(source.wantedKey()))
        .map(CharMatcher.anyOf("\r\n")::trimTrailingFrom);
  }

  private static Optional<String> problem(ClusterView view, PasswordSecretRef source) {
    if (!view.sources().secrets().containsKey(source.name())) {
      return Optional.of(
          "Secret %s is missing or unreadable; create it in namespace %s"
              .formatted(source.name(), view.names().namespace()));
    }
    Optional<String> password = read(view, source);
    if (password.isEmpty()) {
      return Optional.of(
          "Secret %s has no key %s; add it, or correct passwordSecretRef.key"
              .formatted(source.name(), source.wantedKey()));
    }
    return isValid(password.get())
        ? Optional.empty()
        : Optional.of(
            "key %s of Secret %s must hold 1 to %d bytes of UTF-8"
                .formatted(source.wantedKey(), source.name(), BYTES_MAX));
  }

  private static boolean isValid(String password) {
    return !password.isEmpty()
        && password.getBytes(StandardCharsets.UTF_8).length <= BYTES_MAX
        && !password.contains(StandardCharsets.UTF_8.newDecoder().replacement());
  }
}
