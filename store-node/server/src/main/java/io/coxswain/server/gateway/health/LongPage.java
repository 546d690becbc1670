package io.coxswain.server.gateway.health;

import io.coxswain.server.api.response.ResponsePermit;
import io.coxswain.server.gateway.http.Exchange;
import io.coxswain.server.gateway.http.Handler;
import io.coxswain.server.gateway.http.HttpReply;
import io.coxswain.server.memory.Holder;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/// A page that is long enough to fill memory when many ask for it and none reads it: it is made once there is room among the answers on
/// their way, and the room is free again when the client has taken it.
///
/// @param bytes what it takes, about
public record LongPage(Permits permits, long bytes, Supplier<HttpReply> text) implements Handler {
  /// Grants memory to answers.
  @FunctionalInterface
  public interface Permits {
    /// @param stalled takes the answer from a client that doesn't read it
    /// @return fails if there is none in time
    CompletableFuture<ResponsePermit> turn(Holder holder, long bytes, Runnable stalled);
  }

  @Override
  public void handle(Exchange exchange) {
    var _ =
        permits
            .turn(exchange.origin().holder(), bytes, exchange::cut)
            .whenComplete((turn, refused) ->
                exchange.onLoop(() -> {
                  if (refused == null) {
                    send(exchange, turn);
                  } else {
                    exchange.answer(HttpReply.tooManyRequests());
                  }
                }));
  }

  private void send(Exchange exchange, ResponsePermit turn) {
    exchange.onOver(turn::release);
    HttpReply page = text.get();
    if (exchange.call().method().equals("HEAD")) {
      exchange.answer(page);
      return;
    }
    exchange.begin(page.status(), page.headers());
    exchange.pieces(Exchange.slices(page.body()), turn::step, exchange::end);
  }
}
