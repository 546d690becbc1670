package io.coxswain.server.frontend.gateway.http;

/// Handles HTTP requests. It is called on the connection's event loop and may respond
/// asynchronously.
@FunctionalInterface
public interface Handler {
  void handle(Exchange exchange);
}
