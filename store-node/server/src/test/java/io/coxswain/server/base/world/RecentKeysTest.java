package io.coxswain.server.base.world;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class RecentKeysTest {
  private final FakeClock clock = new FakeClock();
  private final RecentKeys keys = new RecentKeys(clock, Duration.ofSeconds(10), 2);

  @Test
  void addingAKeyAgainDoesNotExtendItsLifetime() {
    assertThat(keys.add("a")).isTrue();
    clock.advanceSeconds(9);
    assertThat(keys.add("a")).isFalse();
    assertThat(keys.contains("a")).isTrue();
    clock.advanceSeconds(1);
    assertThat(keys.contains("a")).isFalse();
  }

  @Test
  void aFullSetRefusesKeysUntilOneExpires() {
    assertThat(keys.add("a") && keys.add("b")).isTrue();
    assertThat(keys.add("c")).isFalse();
    clock.advanceSeconds(10);
    assertThat(keys.add("c")).isTrue();
  }
}
