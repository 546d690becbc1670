package io.coxswain.tools.command;

import io.coxswain.client.ClientCredentials;
import io.coxswain.client.Endpoints;
import io.coxswain.tools.standby.GrpcCluster;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// The flags that say how both clusters of a primary and standby pair are reached.
final class PairOptions {
  @Mixin EndpointOptions local = new EndpointOptions();

  @Option(
      names = "--remote-endpoints",
      required = true,
      split = ",",
      description = "Comma-separated client URLs of the cluster in the other site.")
  List<URI> urls = new ArrayList<>();

  @Option(
      names = "--remote-credentials",
      description = "Directory with the credentials for that cluster. Default: --credentials.")
  @Nullable Path credentials;

  @Option(
      names = "--remote-server-name",
      description =
          "Name to verify in that cluster's TLS certificates. Default: the host in the URL.")
  @Nullable String serverName;

  GrpcCluster local() {
    return new GrpcCluster("the local cluster", local.endpoints());
  }

  GrpcCluster remote() {
    return new GrpcCluster(
        "the remote cluster",
        new Endpoints(
            urls,
            ClientCredentials.in(credentials == null ? local.credentials : credentials),
            serverName));
  }
}
