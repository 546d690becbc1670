package io.coxswain.tools.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.coxswain.tools.archive.Archive;
import io.coxswain.tools.process.StatusServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The secret that authorizes requests to a backup agent, an importer or a replicator.
final class TokenOptions {
  private static final String VARIABLE = "COXSWAIN_REQUEST_TOKEN";

  @Option(
      names = "--request-token-from",
      description =
          "Secret file. Its SHA-256 hash, in hex, is the bearer token for POST /requests/NAME and"
              + " GET /storage/. Default: the token is the value of COXSWAIN_REQUEST_TOKEN.")
  @Nullable Path file;

  /// The bearer token; empty if none is configured.
  Optional<StatusServer.Token> token() {
    return Optional.ofNullable(file)
        .<StatusServer.Token>map(secret -> () -> Archive.sha256(secret))
        .or(() -> Optional.ofNullable(System.getenv(VARIABLE)).map(token -> () -> token));
  }

  /// Returns the secret that the bearer token is derived from. A secret that comes from a file is
  /// never sent over the network.
  byte[] secret() throws IOException {
    return file == null
        ? String.valueOf(System.getenv(VARIABLE)).getBytes(UTF_8)
        : Files.readAllBytes(file);
  }
}
