package io.coxswain.server.base.platform;

import io.coxswain.server.base.world.Randomness;
import java.util.concurrent.ThreadLocalRandom;

/// The JDK's generator, seeded by the system. Thread-safe. Not for secrets.
public final class SystemRandomness implements Randomness {
  @Override
  public long nextLong() {
    return ThreadLocalRandom.current().nextLong();
  }
}
