package io.coxswain.server.auth;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.coxswain.server.world.Randomness;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.LinkedHashMap;
import java.util.Map;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/// Passwords that were right lately, as hashes under a key that never leaves this process. Clients log in again for each of their watches, all
/// at once after a restart, and bcrypt is slow on purpose. Thread-safe.
final class RightPasswords {
  private static final int COUNT_MAX = 10_000;
  private static final String ALGORITHM = "HmacSHA256";
  private static final int KEY_BYTES = 32;

  private final SecretKeySpec key;

  private final Map<String, byte[]> byHash =
      new LinkedHashMap<>() {
        @Override
        protected boolean removeEldestEntry(Map.Entry<String, byte[]> eldest) {
          return size() > COUNT_MAX;
        }
      };

  /// @param secret can't be guessed
  RightPasswords(Randomness secret) {
    ByteBuffer drawn = ByteBuffer.allocate(KEY_BYTES);
    while (drawn.hasRemaining()) {
      drawn.putLong(secret.nextLong());
    }
    key = new SecretKeySpec(drawn.array(), ALGORITHM);
  }

  /// @param hash bcrypt's, which has a salt: no two users share one
  void add(String hash, byte[] password) {
    byte[] digest = digest(hash, password);
    synchronized (byHash) {
      byHash.put(hash, digest);
    }
  }

  /// Checks a password for a caller that has not waited for its turn. A wrong one removes the entry, which only a run of bcrypt restores. A caller
  /// could otherwise test guesses for free, by cancelling every login that does not succeed at once.
  boolean containsOrForget(String hash, byte[] password) {
    byte[] digest = digest(hash, password);
    synchronized (byHash) {
      return byHash.computeIfPresent(
              hash, (_, known) -> MessageDigest.isEqual(known, digest) ? known : null)
          != null;
    }
  }

  /// Only for a caller that runs bcrypt if the result is false.
  boolean contains(String hash, byte[] password) {
    byte[] known;
    synchronized (byHash) {
      known = byHash.get(hash);
    }
    return known != null && MessageDigest.isEqual(known, digest(hash, password));
  }

  private byte[] digest(String hash, byte[] password) {
    try {
      Mac mac = Mac.getInstance(ALGORITHM);
      mac.init(key);
      mac.update(hash.getBytes(UTF_8));
      return mac.doFinal(password);
    } catch (GeneralSecurityException impossible) {
      throw new IllegalStateException("every Java has " + ALGORITHM, impossible);
    }
  }
}
