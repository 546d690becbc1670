package io.coxswain.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.harness.LoopbackProxy;
import io.fabric8.kubernetes.client.Config;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The environment's proxy, which applies if the kubeconfig names none.
class ApiRouteTest {
  @ParameterizedTest
  @CsvSource({
    "127.0.0.1:6443, other.test, false",
    "localhost:6443, other.test, false",
    "api.corp.localhost:6443, *.corp.localhost, false",
    "api.corp.localhost:6443, api.corp.localhost:6443, false",
    "api.corp.localhost:6443, api.corp.localhost:443, true",
    "api.notcorp.localhost:6443, corp.localhost, true"
  })
  void noProxyIsReadAsKubectlReadsIt(String server, String noProxy, boolean proxied)
      throws IOException {
    try (ServerSocket api = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
        LoopbackProxy proxy = new LoopbackProxy(api.getLocalPort(), false)) {
      Config config = Config.empty();
      config.setMasterUrl("https://" + server + "/");
      config.setHttpsProxy(proxy.url("http"));
      config.setNoProxy(new String[] {noProxy});

      ApiRoute.configureClient(new io.fabric8.kubernetes.api.model.Cluster(), config);

      assertThat(config.getHttpsProxy() != null).isEqualTo(proxied);
      assertThat(proxy.requests().contains("CONNECT " + server + " HTTP/1.1")).isEqualTo(proxied);
    }
  }
}
