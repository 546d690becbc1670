package io.coxswain.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import org.junit.jupiter.api.Test;

class MemberMetricsTest {
  /// The buffer is large, so that those of other tests cannot change the result.
  @Test
  void aBufferOfNettyCountsOnceAsDirectMemory() {
    int bytes = 128 << 20;
    ByteBuf buffer = Unpooled.directBuffer(bytes);
    long with = MemberMetrics.directMemoryBytes();
    buffer.release();
    assertThat(with - MemberMetrics.directMemoryBytes()).isBetween(bytes / 2L, bytes * 3L / 2);
  }
}
