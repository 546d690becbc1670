package io.coxswain.server.frontend.gateway.health;

import io.coxswain.server.frontend.api.response.ResponsePermit;
import io.coxswain.server.frontend.gateway.http.Exchange;
import io.coxswain.server.frontend.gateway.http.Handler;
import io.coxswain.server.frontend.gateway.http.HttpReply;
import io.coxswain.server.limits.memory.Holder;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/// Serves a large page within the response budget. Otherwise many clients that request the page and
/// do not read it could exhaust memory. The page is rendered once memory is granted, and the memory
/// is released when the client has read it.
///
/// @param bytes the estimated memory for the page
/// @param renderer renders the page, which on an event loop would delay all of that loop's clients
public record LargePageHandler(
    Permits permits, long bytes, Executor renderer, Supplier<HttpReply> text) implements Handler {
  /// Grants memory for responses.
  @FunctionalInterface
  public interface Permits {
    /// @param onStall aborts the response if the client does not read it
    /// @return a future that fails if the memory is not granted in time
    CompletableFuture<ResponsePermit> acquire(Holder holder, long bytes, Runnable onStall);
  }

  @Override
  public void handle(Exchange exchange) {
    var _ =
        permits
            .acquire(exchange.origin().holder(), bytes, exchange::abort)
            .whenComplete((permit, refused) ->
                exchange.runOnLoop(() -> {
                  if (refused == null) {
                    render(exchange, permit);
                  } else {
                    exchange.respond(HttpReply.tooManyRequests());
                  }
                }));
  }

  private void render(Exchange exchange, ResponsePermit permit) {
    exchange.onFinish(permit::release);
    CompletableFuture<HttpReply> page = CompletableFuture.supplyAsync(text, renderer);
    // Cancelling skips the rendering, so clients that disconnect cannot build up a backlog.
    exchange.onFinish(() -> page.cancel(false));
    var _ =
        page.whenComplete((_, _) -> {
          if (!page.isCancelled()) {
            exchange.runOnLoop(() -> send(exchange, permit, page.join()));
          }
        });
  }

  private static void send(Exchange exchange, ResponsePermit permit, HttpReply page) {
    if (exchange.call().method().equals("HEAD")) {
      exchange.respond(page);
      return;
    }
    exchange.beginResponse(page.status(), page.headers());
    exchange.sendChunks(
        Exchange.splitIntoSlices(page.body()), permit::recordProgress, exchange::endResponse);
  }
}
