package io.coxswain.operator.storeclient;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A generated username and password. The username is the user's name in the spec plus a creation
/// timestamp. Each rotation therefore creates a new store user, and the old password keeps working
/// until all clients have the new one.
public record Credentials(String username, String password) {
  private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("uuuuMMddHHmmss");
  private static final Pattern USERNAME = Pattern.compile("(.+)-(2[0-9]{13})");
  private static final String LETTERS =
      "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789";
  private static final int RANDOM_LETTERS = 26;
  private static final int CHECK_LETTERS = 6;
  private static final SecureRandom RANDOM = new SecureRandom();

  /// Generates new credentials.
  ///
  /// @param user the user's name in the spec
  public static Credentials generate(String user, Instant now) {
    String username = user + "-" + TIME.format(now.atZone(ZoneOffset.UTC));
    String letters =
        RANDOM
            .ints(RANDOM_LETTERS, 0, LETTERS.length())
            .mapToObj(index -> LETTERS.substring(index, index + 1))
            .reduce("", String::concat);
    return new Credentials(username, letters + checksum(username, letters));
  }

  /// The checksum at the end of a password. It reveals a manually edited password, which the store
  /// would not accept.
  private static String checksum(String username, String letters) {
    try {
      byte[] hash =
          MessageDigest.getInstance("SHA-256")
              .digest((username + ":" + letters).getBytes(StandardCharsets.UTF_8));
      return HexFormat.of().formatHex(hash).substring(0, CHECK_LETTERS);
    } catch (NoSuchAlgorithmException impossible) {
      throw new IllegalStateException(impossible);
    }
  }

  /// Whether these credentials were generated for that user and have not been edited.
  public boolean areValidFor(String user) {
    return isUsernameFor(user, username)
        && password.length() == RANDOM_LETTERS + CHECK_LETTERS
        && password.endsWith(checksum(username, password.substring(0, RANDOM_LETTERS)));
  }

  /// Whether `username` has the form of a generated username, current or past, of the spec's
  /// `user`.
  public static boolean isUsernameFor(String user, String username) {
    Matcher parts = USERNAME.matcher(username);
    return parts.matches() && parts.group(1).equals(user) && parseTimestamp(username).isPresent();
  }

  private static Optional<Instant> parseTimestamp(String username) {
    Matcher parts = USERNAME.matcher(username);
    try {
      return parts.matches()
          ? Optional.of(LocalDateTime.parse(parts.group(2), TIME).toInstant(ZoneOffset.UTC))
          : Optional.empty();
    } catch (DateTimeParseException otherDigits) {
      return Optional.empty();
    }
  }

  /// The creation time, which is part of the username.
  public Instant createdAt() {
    return parseTimestamp(username).orElseThrow();
  }

  /// Omits the password.
  @Override
  public String toString() {
    return "credentials of " + username;
  }
}
