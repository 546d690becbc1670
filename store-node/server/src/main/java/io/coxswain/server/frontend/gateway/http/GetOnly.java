package io.coxswain.server.frontend.gateway.http;

/// Passes GET requests to a handler, and rejects other methods with status 405.
public record GetOnly(Handler handler) implements Handler {
  @Override
  public void handle(Exchange exchange) {
    if (exchange.call().method().equals("GET")) {
      handler.handle(exchange);
    } else {
      exchange.respond(HttpReply.methodNotAllowed("GET"));
    }
  }
}
