package io.coxswain.testcontainers;

import static java.util.stream.Collectors.joining;

import java.net.URI;
import java.util.List;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.Network;
import org.testcontainers.containers.wait.strategy.Wait;
import org.testcontainers.utility.DockerImageName;

/// One member without TLS, which has started once it serves linearizable reads. Set more flags as `ETCD_*` variables.
public final class CoxswainContainer extends GenericContainer<CoxswainContainer> {
  private static final int CLIENT_PORT = 2379;

  /// A cluster of one member.
  public CoxswainContainer(DockerImageName image) {
    super(image);
    withExposedPorts(CLIENT_PORT);
    withEnv("ETCD_LISTEN_CLIENT_URLS", "http://0.0.0.0:2379");
    withEnv("ETCD_ADVERTISE_CLIENT_URLS", "http://localhost:2379");
    // Without a limit, a member sizes itself by the host's memory.
    withEnv("COXSWAIN_STORE_MEMORY_MIB", "512");
    // The default strategy needs a shell in the image.
    waitingFor(Wait.forHttp("/readyz").forPort(CLIENT_PORT));
  }

  /// The members of one cluster. Each waits for the others, so start them together with `Startables.deepStart`.
  ///
  /// @param names their names, and their host names in the network
  public static List<CoxswainContainer> cluster(
      DockerImageName image, Network network, List<String> names) {
    String members =
        names.stream().map(name -> name + "=http://" + name + ":2380").collect(joining(","));
    return names.stream()
        .map(name ->
            new CoxswainContainer(image)
                .withNetwork(network)
                .withNetworkAliases(name)
                .withEnv("ETCD_NAME", name)
                .withEnv("ETCD_ADVERTISE_CLIENT_URLS", "http://" + name + ":2379")
                .withEnv("ETCD_LISTEN_PEER_URLS", "http://0.0.0.0:2380")
                .withEnv("ETCD_INITIAL_CLUSTER", members))
        .toList();
  }

  /// The URL for etcd clients outside the containers. It also serves the JSON API.
  public URI clientUrl() {
    return URI.create("http://" + getHost() + ":" + getMappedPort(CLIENT_PORT));
  }
}
