package io.coxswain.backup.command;

import io.coxswain.backup.archive.Archive;
import io.coxswain.backup.client.CredentialFiles;
import io.coxswain.backup.client.Endpoints;
import io.coxswain.backup.process.StatusServer;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The flags that say how the Coxswain cluster is reached, and who may give orders about it.
final class ClusterOptions {
  @Option(
      names = "--endpoints",
      required = true,
      split = ",",
      description = "Client URLs of the Coxswain members.")
  List<URI> urls = new ArrayList<>();

  @Option(
      names = "--credentials",
      description =
          "A directory with those of the files ca.crt, tls.crt, tls.key, username and password that"
              + " it takes to be root there.")
  @Nullable Path credentials;

  @Option(
      names = "--server-name",
      description = "The name in the members' certificates. Default: the host.")
  @Nullable String serverName;

  @Option(
      names = "--request-token-from",
      description =
          "A secret file whose SHA-256 is the bearer of POST /requests/NAME. Default: the variable"
              + " COXSWAIN_REQUEST_TOKEN is.")
  @Nullable Path tokenFile;

  Endpoints endpoints() {
    return new Endpoints(urls, new CredentialFiles(credentials), serverName);
  }

  /// Empty: no requests are taken.
  Optional<StatusServer.Token> requestToken() {
    return Optional.ofNullable(tokenFile)
        .<StatusServer.Token>map(file -> () -> Archive.sha256(file))
        .or(() ->
            Optional.ofNullable(System.getenv("COXSWAIN_REQUEST_TOKEN")).map(token -> () -> token));
  }
}
