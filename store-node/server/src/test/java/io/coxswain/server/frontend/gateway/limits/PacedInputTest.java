package io.coxswain.server.frontend.gateway.limits;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.server.limits.memory.Holder;
import io.coxswain.server.limits.pacing.FakePacing;
import io.coxswain.server.limits.pacing.Pacing;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class PacedInputTest {
  private static final Holder NOISY = Holder.user("noisy");

  private final FakePacing pacing = new FakePacing();
  private final EmbeddedChannel channel = new EmbeddedChannel();
  private final PacedInput input = new PacedInput(channel, pacing, () -> NOISY);

  private void readWithoutAllowance(String path) {
    channel.freezeTime();
    pacing.allow(NOISY, 0);
    input.onStreamOpened(path);
    channel.writeInbound("request");
  }

  private void retry() {
    channel.advanceTimeBy(Pacing.RETRY_NANOS, TimeUnit.NANOSECONDS);
    channel.runPendingTasks();
  }

  @Test
  void readingResumesWithTheAllowance() {
    readWithoutAllowance("/etcdserverpb.KV/Put");
    retry();
    assertThat(channel.config().isAutoRead()).isFalse();

    pacing.allow(NOISY, 1);
    retry();

    assertThat(channel.config().isAutoRead()).isTrue();
  }

  @Test
  void aPauseIsBounded() {
    readWithoutAllowance("/etcdserverpb.KV/Put");

    for (int i = 0; i < PacedInput.RETRIES_MAX; i++) {
      retry();
    }

    assertThat(channel.config().isAutoRead()).isTrue();
  }

  @Test
  void aConnectionThatRenewsLeasesIsPausedOnlyAfterARejection() {
    readWithoutAllowance("/etcdserverpb.Lease/LeaseKeepAlive");
    assertThat(channel.config().isAutoRead()).isTrue();
    channel
        .pipeline()
        .addLast(
            new ChannelDuplexHandler() {
              @Override
              public void channelRead(ChannelHandlerContext context, Object request) {
                input.onStreamRejected();
              }
            });

    channel.writeInbound("request");

    assertThat(channel.config().isAutoRead()).isFalse();
  }
}
