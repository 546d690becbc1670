package io.coxswain.tools.command;

import io.coxswain.client.Endpoints;
import io.coxswain.tools.process.StatusServer;
import java.util.Optional;
import picocli.CommandLine.Mixin;

/// The flags for connecting to the Coxswain cluster and for authorizing HTTP requests.
final class ClusterOptions {
  @Mixin EndpointOptions reached = new EndpointOptions();

  @Mixin TokenOptions tokens = new TokenOptions();

  Endpoints endpoints() {
    return reached.endpoints();
  }

  /// The bearer token for HTTP requests. If it is empty, no requests are accepted.
  Optional<StatusServer.Token> requestToken() {
    return tokens.token();
  }
}
