package io.coxswain.server.base.platform;

import io.coxswain.server.base.world.Randomness;
import java.security.SecureRandom;

/// Cryptographically secure randomness, for tokens, salts and keys. Thread-safe.
public final class SecretRandomness implements Randomness {
  private final SecureRandom source = new SecureRandom();

  @Override
  public long nextLong() {
    return source.nextLong();
  }
}
