package io.coxswain.server.frontend.gateway;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.server.base.platform.Sockets;
import io.coxswain.server.limits.memory.Holder;
import io.coxswain.server.limits.pacing.FakePacing;
import io.netty.channel.IoEventLoop;
import io.netty.channel.SingleThreadIoEventLoop;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class BackgroundStepsTest {
  /// A dot for each poll of the sockets, and a letter for each step.
  private final StringBuilder trace = new StringBuilder();

  private final IoEventLoop loop =
      new SingleThreadIoEventLoop(null, Executors.defaultThreadFactory(), Sockets.ioHandlers()) {
        @Override
        protected int runIo() {
          trace.append('.');
          return super.runIo();
        }
      };
  private final FakePacing pacing = new FakePacing();
  private final BackgroundSteps steps = new BackgroundSteps(loop, pacing);
  private final CompletableFuture<String> result = new CompletableFuture<>();

  @AfterEach
  void stop() {
    loop.shutdownGracefully(0, 1, SECONDS).syncUninterruptibly();
  }

  @Test
  void holdersTakeTurnsAndSocketsArePolledBetweenSteps() throws Exception {
    loop.execute(() -> {
      for (String user : new String[] {"a", "a", "a", "b", "b"}) {
        steps.submit(Holder.user(user), () -> trace.append(user));
      }
      steps.submit(Holder.user("a"), () -> result.complete(trace.toString()));
    });

    assertThat(result.get(60, SECONDS).replaceAll("\\.+", ".")).isEqualTo(".a.b.a.b.a.");
  }

  @Test
  void aStepThatThrowsDoesNotStopTheOthers() throws Exception {
    steps.submit(
        Holder.INTERNAL,
        () -> {
          steps.submit(Holder.INTERNAL, () -> result.complete("next"));
          throw new IllegalStateException("expected by the test");
        });

    assertThat(result.get(60, SECONDS)).isEqualTo("next");
  }

  @Test
  void aPacedHolderIsSkippedAndResumesByItself() throws Exception {
    Holder noisy = Holder.user("noisy");
    pacing.allow(noisy, 0);
    steps.submit(noisy, () -> result.complete(trace.toString()));
    steps.submit(
        Holder.user("quiet"),
        () -> {
          trace.append('q');
          var _ = loop.schedule(pacing::stop, 1, TimeUnit.MILLISECONDS);
        });

    assertThat(result.get(60, SECONDS)).contains("q");
  }
}
