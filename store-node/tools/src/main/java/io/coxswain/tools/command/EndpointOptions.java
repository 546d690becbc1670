package io.coxswain.tools.command;

import io.coxswain.client.ClientCredentials;
import io.coxswain.client.Endpoints;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The flags for connecting to the Coxswain cluster.
final class EndpointOptions {
  @Option(
      names = "--endpoints",
      required = true,
      split = ",",
      description = "Comma-separated client URLs of the Coxswain members.")
  List<URI> urls = new ArrayList<>();

  @Option(
      names = "--credentials",
      description =
          "Directory with the credentials of the root user. It holds whichever of these files the"
              + " cluster requires: ca.crt, tls.crt, tls.key, username, password.")
  @Nullable Path credentials;

  @Option(
      names = "--server-name",
      description =
          "Name to verify in the members' TLS certificates. Default: the host in the URL.")
  @Nullable String serverName;

  Endpoints endpoints() {
    return new Endpoints(urls, ClientCredentials.fromDirectory(credentials), serverName);
  }
}
