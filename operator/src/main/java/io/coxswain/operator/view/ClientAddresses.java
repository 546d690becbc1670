package io.coxswain.operator.view;

import com.google.common.net.HostAndPort;
import io.coxswain.crd.v1alpha1.ConnectionStatus;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The addresses, as `HOST:PORT`, at which clients reach the client Service.
public final class ClientAddresses {
  private ClientAddresses() {}

  public static String inCluster(ClusterNames names) {
    return names.clientHost() + ":" + ClusterNames.CLIENT_PORT;
  }

  /// The advertised addresses, followed by those of the load balancer.
  public static List<String> external(ClusterView view) {
    return Stream.concat(
            view.spec().wantedClientService().wantedAdvertisedAddresses().stream(),
            ofLoadBalancer(view))
        .distinct()
        .limit(ConnectionStatus.EXTERNAL_ENDPOINTS_MAX)
        .toList();
  }

  private static Stream<String> ofLoadBalancer(ClusterView view) {
    ObjectView.Key service = new ObjectView.Key("Service", view.names().clientService());
    if (view.unreadable().containsKey(service)) {
      // The Service could not be read. Use the addresses from the status, so that they are not
      // removed from the server certificate.
      return Optional.ofNullable(view.status().connection())
          .map(ConnectionStatus::externalEndpoints)
          .orElse(List.of())
          .stream()
          .map(url -> url.replaceFirst("^https?://", ""));
    }
    return view.object(service.kind(), service.name()).stream()
        .filter(object -> !view.isForeign(object))
        .flatMap(object -> object.loadBalancerHosts().stream())
        .map(host -> HostAndPort.fromParts(host, ClusterNames.CLIENT_PORT).toString());
  }

  public static String hostOf(String address) {
    return HostAndPort.fromString(address).getHost();
  }

  /// The client Service's in-cluster endpoint, as entries for a client Secret, in the formats that
  /// applications expect.
  public static Map<String, String> secretEntries(ClusterNames names) {
    return Map.of(
        "endpoint",
        "https://" + inCluster(names),
        "address",
        inCluster(names),
        "host",
        names.clientHost(),
        "port",
        String.valueOf(ClusterNames.CLIENT_PORT));
  }
}
