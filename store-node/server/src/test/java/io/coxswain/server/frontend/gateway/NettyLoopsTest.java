package io.coxswain.server.frontend.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.server.limits.pacing.FakePacing;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NettyLoopsTest {
  @ParameterizedTest
  @CsvSource({"1, 1", "8, 8", "192, 8"})
  void aLargeNodeGetsNoMoreLoops(int processors, int loops) {
    try (NettyLoops started = new NettyLoops(processors, "client", new FakePacing())) {
      assertThat(started.group().iterator()).toIterable().hasSize(loops);
    }
  }
}
