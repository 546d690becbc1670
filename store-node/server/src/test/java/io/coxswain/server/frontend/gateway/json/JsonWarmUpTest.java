package io.coxswain.server.frontend.gateway.json;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class JsonWarmUpTest {
  @Test
  void parsesAndPrintsEveryFieldOfItsMessage() {
    assertThat(JsonWarmUp.run()).isEqualTo(JsonWarmUp.MESSAGE);
  }
}
