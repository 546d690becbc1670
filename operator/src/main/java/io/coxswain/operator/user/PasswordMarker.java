package io.coxswain.operator.user;

import com.google.common.hash.Hashing;
import io.coxswain.operator.storeclient.AuthState;
import io.coxswain.operator.view.ClusterView;
import io.coxswain.operator.view.SecretView;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// An empty role that records which provided password a user has, because the store does not reveal
/// passwords. The user holds the role only while it has that password.
///
/// @param since when the password was set
/// @param digest an HMAC of the password. The HMAC is keyed with the client CA's private key, so
///     that the role's name does not help to guess the password.
record PasswordMarker(String user, Instant since, String digest) {
  private static final String PREFIX = "coxswain-password:";
  private static final Pattern ROLE =
      Pattern.compile(PREFIX + "([^:]+):([1-9][0-9]{0,11}):([0-9a-f]+)");
  private static final int DIGEST_DIGITS = 16;

  /// The store's marker for this password, or else a new one. Empty while the client CA is missing.
  static Optional<PasswordMarker> forPassword(
      ClusterView view, AuthState store, String user, String password) {
    return Optional.ofNullable(view.secrets().get(view.names().clientCaSecret()))
        .map(ca -> ca.entry(SecretView.KEY))
        .filter(key -> !key.isEmpty())
        .map(key -> hmac(key, user + ":" + password))
        .map(digest ->
            stored(store, user).stream()
                .filter(marker -> marker.digest.equals(digest))
                .findFirst()
                .orElseGet(() -> new PasswordMarker(user, view.now(), digest)));
  }

  private static String hmac(String key, String text) {
    return Hashing.hmacSha256(key.getBytes(StandardCharsets.UTF_8))
        .hashString(text, StandardCharsets.UTF_8)
        .toString()
        .substring(0, DIGEST_DIGITS);
  }

  /// The user's markers that exist as roles, whether or not the user holds them.
  static List<PasswordMarker> stored(AuthState store, String user) {
    return store.roles().keySet().stream()
        .filter(role -> role.startsWith(PREFIX + user + ":"))
        .sorted()
        .map(ROLE::matcher)
        .filter(Matcher::matches)
        .map(parts ->
            new PasswordMarker(
                user, Instant.ofEpochSecond(Long.parseLong(parts.group(2))), parts.group(3)))
        .toList();
  }

  static boolean isMarker(String role) {
    return ROLE.matcher(role).matches();
  }

  String role() {
    return PREFIX + user + ":" + since.getEpochSecond() + ":" + digest;
  }

  boolean isGranted(AuthState store) {
    AuthState.User holder = store.users().get(user);
    return holder != null && holder.roles().contains(role());
  }
}
