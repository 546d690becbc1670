package io.coxswain.server.base.config;

import java.io.IOException;
import java.util.Optional;

/// Gives the configuration parser access to the host's files and IP address.
public interface Machine {
  /// Reads a whole text file.
  String read(String path) throws IOException;

  /// The host's externally reachable IP address, or empty if it has only a loopback address.
  default Optional<String> address() {
    return Optional.empty();
  }
}
