package io.coxswain.server.gateway.health;

import io.coxswain.server.api.response.ResponsePermit;
import io.coxswain.server.gateway.http.Exchange;
import io.coxswain.server.gateway.http.Handler;
import io.coxswain.server.gateway.http.HttpReply;
import io.coxswain.server.memory.Holder;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/// Serves a large page within the response budget, because many clients that request it without
/// reading it could exhaust memory. The page is rendered once memory is granted, and the memory is
/// released when the client has read it.
///
/// @param bytes the estimated memory for the page
public record LongPage(Permits permits, long bytes, Supplier<HttpReply> text) implements Handler {
  /// Grants memory for responses.
  @FunctionalInterface
  public interface Permits {
    /// @param stalled aborts the response if the client does not read it
    /// @return a future that fails if the memory is not granted in time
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
