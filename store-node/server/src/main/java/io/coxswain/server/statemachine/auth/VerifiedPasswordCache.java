package io.coxswain.server.statemachine.auth;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.coxswain.server.base.world.Randomness;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.LinkedHashMap;
import java.util.Map;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/// Caches recently verified passwords, as HMACs under a key that never leaves this process. The
/// cache is needed because bcrypt is slow and clients log in for each watch, which causes a burst
/// of logins after a restart. Thread-safe.
final class VerifiedPasswordCache {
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

  /// @param secureRandom a cryptographically secure random source
  VerifiedPasswordCache(Randomness secureRandom) {
    ByteBuffer keyBytes = ByteBuffer.allocate(KEY_BYTES);
    while (keyBytes.hasRemaining()) {
      keyBytes.putLong(secureRandom.nextLong());
    }
    key = new SecretKeySpec(keyBytes.array(), ALGORITHM);
  }

  /// @param hash the bcrypt hash, which is salted and therefore unique to the user
  void add(String hash, byte[] password) {
    byte[] digest = digest(hash, password);
    synchronized (byHash) {
      byHash.put(hash, digest);
    }
  }

  /// Checks a password before the caller has waited in the hash queue. A wrong password evicts the
  /// entry, and only a bcrypt run restores it. Otherwise an attacker could test guesses against the
  /// cache without waiting for bcrypt, by cancelling every login that does not succeed at once.
  boolean matchesOrEvict(String hash, byte[] password) {
    byte[] digest = digest(hash, password);
    synchronized (byHash) {
      return byHash.computeIfPresent(
              hash, (_, known) -> MessageDigest.isEqual(known, digest) ? known : null)
          != null;
    }
  }

  /// Checks a password without evicting. The caller must run bcrypt if the result is false.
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
