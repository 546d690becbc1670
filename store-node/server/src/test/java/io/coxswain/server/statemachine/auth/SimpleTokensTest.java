package io.coxswain.server.statemachine.auth;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SimpleTokensTest {
  private static final long TTL = 100;

  private final SimpleTokens tokens = new SimpleTokens();

  @Test
  void aTokenLivesAsLongAsItIsUsed() {
    tokens.add("a.1", "ann");
    tokens.expire(0, TTL); // applying has no clock: its time begins here
    assertThat(tokens.findAndRenew("a.1", TTL)).contains("ann");
    tokens.expire(2 * TTL, TTL);
    assertThat(tokens.findAndRenew("a.1", 2 * TTL)).contains("ann");
    tokens.expire(3 * TTL + 1, TTL);
    assertThat(tokens.findAndRenew("a.1", 3 * TTL + 1)).isEmpty();
  }

  @Test
  void aFloodOfLoginsEvictsOnlyThatUsersOldestTokens() {
    tokens.add("b.1", "bob");
    for (int i = 0; i < SimpleTokens.TOTAL_MAX; i++) {
      tokens.add("a." + i, "ann");
    }
    tokens.add("b.2", "bob");

    assertThat(tokens.findAndRenew("a.0", 0)).isEmpty();
    assertThat(tokens.findAndRenew("a." + SimpleTokens.TOTAL_MAX / 2, 0)).contains("ann");
    assertThat(tokens.findAndRenew("b.1", 0)).contains("bob");
    assertThat(tokens.findAndRenew("b.2", 0)).contains("bob");
  }

  @Test
  void aTokenInUseOutlastsAnyNumberOfLogins() {
    tokens.add("service", "ann");
    for (int i = 0; i < 5 * SimpleTokens.TOTAL_MAX; i++) {
      tokens.add("script." + i, "ann");
      assertThat(tokens.findAndRenew("script." + i, i)).contains("ann");
      if (i % (SimpleTokens.TOTAL_MAX / 4) == 0) {
        assertThat(tokens.findAndRenew("service", i)).contains("ann");
      }
    }

    assertThat(tokens.findAndRenew("service", 0)).contains("ann");
    assertThat(tokens.findAndRenew("script.0", 0)).isEmpty();
  }

  @Test
  void whoIsLoggedOutIsLoggedOutEverywhere() {
    tokens.add("a.1", "ann");
    tokens.add("a.2", "ann");
    tokens.add("b.3", "bob");
    tokens.removeAllOf("ann");
    assertThat(tokens.findAndRenew("a.1", 0)).isEmpty();
    assertThat(tokens.findAndRenew("a.2", 0)).isEmpty();
    assertThat(tokens.findAndRenew("b.3", 0)).contains("bob");
  }
}
