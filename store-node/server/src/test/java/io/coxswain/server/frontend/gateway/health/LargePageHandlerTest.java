package io.coxswain.server.frontend.gateway.health;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.coxswain.server.frontend.api.response.ResponsePermit;
import io.coxswain.server.frontend.gateway.http.Exchange;
import io.coxswain.server.frontend.gateway.http.HttpCall;
import io.coxswain.server.frontend.gateway.http.HttpReply;
import io.coxswain.server.limits.memory.CallOrigin;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.Test;

class LargePageHandlerTest {
  private static final ByteString TEXT = ByteString.copyFrom(new byte[200_000]);

  private final CompletableFuture<ResponsePermit> room = new CompletableFuture<>();
  private final List<String> events = new ArrayList<>();
  private final Slow exchange = new Slow();
  private Runnable stalled = () -> {};
  private Executor renderer = Runnable::run;
  private final LargePageHandler page =
      new LargePageHandler(
          (_, _, cut) -> {
            stalled = cut;
            return room;
          },
          TEXT.size(),
          task -> this.renderer.execute(task),
          () -> {
            events.add("made");
            return HttpReply.of(200, HttpReply.TEXT, TEXT);
          });

  @Test
  void itIsMadeWhenThereIsRoomWhichItHasUntilItWasTaken() {
    page.handle(exchange);
    assertThat(events).isEmpty();
    room.complete(new Turn());
    while (!exchange.waiting.isEmpty()) {
      assertThat(events).startsWith("made").doesNotContain("released");
      exchange.waiting.remove().run();
    }
    assertThat(events).endsWith("ended", "released");
    assertThat(exchange.body).isEqualTo(TEXT);
  }

  @Test
  void whoDoesNotReadItLosesIt() {
    page.handle(exchange);
    room.complete(new Turn());
    stalled.run();
    assertThat(events).endsWith("released", "cut off");
  }

  @Test
  void withoutRoomItIsRefused() {
    page.handle(exchange);
    room.completeExceptionally(new IllegalStateException("no room"));
    assertThat(events).containsExactly("429");
  }

  @Test
  void aPageIsNotRenderedForAClientThatHasLeft() {
    Queue<Runnable> queued = new ArrayDeque<>();
    renderer = queued::add;
    page.handle(exchange);
    room.complete(new Turn());

    exchange.abort();
    queued.remove().run();

    assertThat(events).containsExactly("released", "cut off");
  }

  @Test
  void aFailureToRenderEndsTheRequestAndReleasesItsMemory() {
    room.complete(new Turn());

    new LargePageHandler(
            (_, _, _) -> room,
            1,
            renderer,
            () -> {
              throw new IllegalStateException("a metric failed");
            })
        .handle(exchange);

    assertThat(events).containsExactly("released", "500");
  }

  private final class Turn implements ResponsePermit {
    @Override
    public void recordProgress(long bytes) {
      assertThat(bytes).as("a slow reader can take so much").isBetween(1L, 64L << 10);
    }

    @Override
    public void release() {
      events.add("released");
    }
  }

  /// Its client takes a piece when the test says so.
  private final class Slow extends Exchange {
    private final Queue<Runnable> waiting = new ArrayDeque<>();
    private ByteString body = ByteString.EMPTY;

    Slow() {
      super(
          HttpCall.of("GET", "/metrics", Map.of(), Unpooled.EMPTY_BUFFER),
          CallOrigin.INTERNAL,
          new EmbeddedChannel(new ChannelInboundHandlerAdapter()).pipeline().firstContext());
    }

    @Override
    public void writeFullResponse(HttpReply answer) {
      events.add(Integer.toString(answer.status()));
    }

    @Override
    public void writeHead(int status, Map<String, String> headers) {
      assertThat(status).isEqualTo(200);
    }

    @Override
    public void writeChunk(ByteString bytes, Runnable written) {
      body = body.concat(bytes);
      waiting.add(written);
    }

    @Override
    public void writeEnd() {
      events.add("ended");
    }

    @Override
    public void abortTransport() {
      events.add("cut off");
    }
  }
}
