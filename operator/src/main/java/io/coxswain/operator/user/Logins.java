package io.coxswain.operator.user;

import io.coxswain.crd.v1alpha1.UserSpec;
import io.coxswain.operator.storeclient.Credentials;
import io.coxswain.operator.view.ClusterView;
import io.coxswain.operator.view.SecretView;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// Determines the credentials of the users in the spec. A user is created in the store before its
/// Secret, so that a Secret works as soon as it exists.
public final class Logins {
  static final String USERNAME = "username";
  static final String PASSWORD = "password";

  private Logins() {}

  /// The generated passwords that are not in a Secret yet, by user. They exist only in the
  /// operator's memory, and new ones are generated if they are lost.
  public static Map<String, Credentials> pendingCredentials(ClusterView view) {
    Map<String, Credentials> all = new HashMap<>();
    view.spec().wantedUsers().stream()
        .filter(user -> user.hasPassword() && user.passwordSecretRef() == null)
        .filter(user -> fromSecret(view, user).isEmpty())
        .forEach(user ->
            all.put(user.name(), fromMemory(view, user).orElseGet(() -> generate(view, user))));
    return all;
  }

  /// Generates credentials with a username that does not exist in the store. The check is needed
  /// because an operator that has just crashed may have created the same username with another
  /// password.
  private static Credentials generate(ClusterView view, UserSpec user) {
    Instant time = view.now();
    Credentials generated = Credentials.generate(user.name(), time);
    while (existsInStore(view, generated.username())) {
      time = time.plusSeconds(1);
      generated = Credentials.generate(user.name(), time);
    }
    return generated;
  }

  private static Optional<Credentials> fromMemory(ClusterView view, UserSpec user) {
    return Optional.ofNullable(view.memory().passwords().get(user.name()));
  }

  /// The user's Secret, or empty if it is missing or the cluster does not own it.
  public static Optional<SecretView> secret(ClusterView view, UserSpec user) {
    String name = view.names().userSecret(user.name());
    return Optional.ofNullable(view.secrets().get(name))
        .filter(_ ->
            view.objects().stream()
                .filter(object -> object.kind().equals("Secret") && object.name().equals(name))
                .noneMatch(view::isForeign));
  }

  /// Whether a user's Secret holds a login with a password.
  public static boolean hasPassword(SecretView secret) {
    return secret.data().containsKey(PASSWORD);
  }

  private static Optional<Credentials> fromSecret(ClusterView view, UserSpec user) {
    return secret(view, user)
        .map(found -> new Credentials(found.entry(USERNAME), found.entry(PASSWORD)))
        .filter(found -> found.areValidFor(user.name()));
  }

  /// The credentials of a password user, or empty if they have not been generated yet.
  static Optional<Credentials> of(ClusterView view, UserSpec user) {
    return fromSecret(view, user).or(() -> fromMemory(view, user));
  }

  /// Whether the user's Secret exists and, for a password user, holds valid credentials.
  static boolean isSecretReady(ClusterView view, UserSpec user) {
    if (user.passwordSecretRef() != null) {
      return storedEntries(view, user)
          .equals(
              ProvidedPasswords.of(view, user).map(password -> providedEntries(user, password)));
    }
    return user.hasPassword() ? fromSecret(view, user).isPresent() : secret(view, user).isPresent();
  }

  /// The login entries of a user's Secret. The Optional is empty until the
  /// user exists in the store.
  ///
  /// @param managedElsewhere whether the operator of another site or of the primary sets passwords
  public static Optional<Map<String, String>> secretEntries(
      ClusterView view, UserSpec user, boolean managedElsewhere) {
    if (user.passwordSecretRef() != null) {
      return ProvidedPasswords.of(view, user)
          .filter(password ->
              managedElsewhere
                  ? hasAnyProvidedPassword(view, user)
                  : storeHasPassword(view, user, password))
          .map(password -> providedEntries(user, password))
          .or(() -> storedEntries(view, user));
    }
    if (!user.hasPassword()) {
      return secret(view, user).isPresent() || existsInStore(view, user.name())
          ? Optional.of(Map.of())
          : Optional.empty();
    }
    return fromSecret(view, user)
        .or(() -> fromMemory(view, user).filter(found -> existsInStore(view, found.username())))
        .map(found -> Map.of(USERNAME, found.username(), PASSWORD, found.password()));
  }

  private static Map<String, String> providedEntries(UserSpec user, String password) {
    // Store the password's UTF-8 bytes as ISO 8859-1 text, because a SecretView holds one character
    // for each byte.
    return Map.of(
        USERNAME,
        user.name(),
        PASSWORD,
        new String(password.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1));
  }

  private static Optional<Map<String, String>> storedEntries(ClusterView view, UserSpec user) {
    return secret(view, user)
        .filter(Logins::hasPassword)
        .map(found -> Map.of(USERNAME, found.entry(USERNAME), PASSWORD, found.entry(PASSWORD)));
  }

  private static boolean storeHasPassword(ClusterView view, UserSpec user, String password) {
    return view.lastKnownAuth()
        .flatMap(store ->
            PasswordMarker.forPassword(view, store, user.name(), password)
                .filter(marker -> marker.isGranted(store)))
        .isPresent();
  }

  private static boolean hasAnyProvidedPassword(ClusterView view, UserSpec user) {
    return view.lastKnownAuth()
        .filter(store ->
            PasswordMarker.stored(store, user.name()).stream()
                .anyMatch(marker -> marker.isGranted(store)))
        .isPresent();
  }

  private static boolean existsInStore(ClusterView view, String username) {
    return view.lastKnownAuth().filter(store -> store.users().containsKey(username)).isPresent();
  }
}
