package io.coxswain.operator;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.operator.apiserver.RecordingApiServer;
import io.coxswain.operator.apiserver.Response;
import io.coxswain.operator.storeclient.Endpoint;
import io.coxswain.operator.storeclient.GrpcStoreAdmin;
import io.coxswain.operator.storeclient.MemberDeadlines;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.SocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The client reads each setting from a system property before it looks at the environment variable.
class DirectClientTest {
  private static final List<String> SETTINGS =
      List.of(
          Config.KUBERNETES_MASTER_SYSTEM_PROPERTY,
          Config.KUBERNETES_HTTP_PROXY,
          Config.KUBERNETES_HTTPS_PROXY,
          Config.KUBERNETES_ALL_PROXY,
          Config.KUBERNETES_NO_PROXY);
  private final Map<String, String> before = new HashMap<>();
  private final ProxySelector selector = ProxySelector.getDefault();

  @BeforeEach
  void remember() {
    SETTINGS.forEach(name -> before.put(name, System.getProperty(name, "")));
  }

  @AfterEach
  void restore() {
    before.forEach(DirectClientTest::set);
    ProxySelector.setDefault(selector);
  }

  @ParameterizedTest(name = "proxy \"{0}\", no proxy \"{1}\"")
  @CsvSource({
    "'', ''",
    "http://proxy.corp.example, ''",
    "http://proxy.corp.example, 'localhost, 10.0.0.0/8, *.svc'",
    "http://127.0.0.1:1, ''",
    "http://127.0.0.1:1, 'localhost,127.0.0.1,.svc,.cluster.local'",
    "proxy.corp.example:3128, '*'",
    "http://user:p%40ss@proxy.corp.example:3128/, 'fd00::/8,[::1]'",
    "socks5://proxy.corp.example:1080, '10.96.0.1,'",
    "'http://proxy corp:3128', ' '",
  })
  void theApiServerIsReachedWhateverIsSaidOfProxies(String proxy, String noProxy)
      throws IOException {
    RecordingApiServer server = new RecordingApiServer();
    server.serve("/version", _ -> Response.of(200, "{\"major\":\"1\",\"minor\":\"35\"}"));
    set(Config.KUBERNETES_MASTER_SYSTEM_PROPERTY, server.url());
    set(Config.KUBERNETES_HTTP_PROXY, proxy);
    set(Config.KUBERNETES_HTTPS_PROXY, proxy);
    set(Config.KUBERNETES_ALL_PROXY, proxy);
    set(Config.KUBERNETES_NO_PROXY, noProxy);
    try (KubernetesClient client = DirectClient.open()) {
      assertThat(client.getKubernetesVersion().getMinor()).isEqualTo("35");
    } finally {
      server.close();
    }
  }

  @Test
  void membersAreReachedWithoutAskingForAProxy() {
    List<URI> asked = new CopyOnWriteArrayList<>();
    ProxySelector.setDefault(
        new ProxySelector() {
          @Override
          public List<Proxy> select(URI uri) {
            asked.add(uri);
            return List.of(Proxy.NO_PROXY);
          }

          @Override
          public void connectFailed(URI uri, SocketAddress address, IOException failure) {
            // Nobody listens there.
          }
        });
    try (GrpcStoreAdmin store =
        new GrpcStoreAdmin(MemberDeadlines.uniform(Duration.ofSeconds(10)))) {
      assertThat(store.describe(new Endpoint("127.0.0.1", 1)).response()).isEmpty();
    }
    assertThat(asked).isEmpty();
  }

  private static void set(String name, String value) {
    if (value.isEmpty()) {
      System.clearProperty(name);
    } else {
      System.setProperty(name, value);
    }
  }
}
