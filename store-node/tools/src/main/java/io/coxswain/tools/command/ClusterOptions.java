package io.coxswain.tools.command;

import io.coxswain.client.Endpoints;
import io.coxswain.tools.process.StatusServer;
import java.util.Optional;
import picocli.CommandLine.Mixin;

/// The flags that say how the Coxswain cluster is reached, and who may give orders about it.
final class ClusterOptions {
  @Mixin EndpointOptions reached = new EndpointOptions();

  @Mixin TokenOptions tokens = new TokenOptions();

  Endpoints endpoints() {
    return reached.endpoints();
  }

  /// Empty: no requests are taken.
  Optional<StatusServer.Token> requestToken() {
    return tokens.token();
  }
}
