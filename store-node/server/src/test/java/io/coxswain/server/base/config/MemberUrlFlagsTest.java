package io.coxswain.server.base.config;

import static io.coxswain.server.base.config.Configs.NO_FILES;
import static io.coxswain.server.base.config.Configs.file;
import static io.coxswain.server.base.config.Configs.flags;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Where a member listens, where others find it, and what it is told of them.
class MemberUrlFlagsTest {
  @Test
  void aRepeatedUrlIsListenedOnOnce() {
    String url = "http://127.0.0.1:2379";

    assertThat(
            flags(
                    "--listen-client-urls=%s,%s".formatted(url, url),
                    "--advertise-client-urls=" + url)
                .urls()
                .listenClient())
        .containsExactly(URI.create(url));
  }

  /// Nobody else can dial localhost. What somebody wrote stays.
  @Test
  void whoListensOnAllAddressesAdvertisesTheMachines() {
    List<String> everywhere = List.of("--name=a", "--listen-peer-urls=http://0.0.0.0:2381");
    List<URI> reachable = List.of(URI.create("http://10.0.0.7:2381"));

    NodeConfig alone = NodeConfig.read(everywhere, Map.of(), new Networked("10.0.0.7"));
    assertThat(alone.urls().advertisePeer()).isEqualTo(reachable);
    assertThat(alone.bootstrap().cluster()).isEqualTo(InitialCluster.singleMember("a", reachable));
    assertThat(NodeConfig.read(everywhere, Map.of(), new Networked("fd00::7")).urls())
        .satisfies(urls -> assertThat(urls.advertisePeer()).hasToString("[http://[fd00::7]:2381]"));
    assertThat(NodeConfig.read(everywhere, Map.of(), NO_FILES).urls().advertisePeer())
        .hasToString("[http://localhost:2380]");
    assertThat(
            NodeConfig.read(
                    List.of(
                        "--listen-peer-urls=http://0.0.0.0:2381",
                        "--initial-advertise-peer-urls=http://localhost:2380"),
                    Map.of(),
                    new Networked("10.0.0.7"))
                .urls()
                .advertisePeer())
        .hasToString("[http://localhost:2380]");
  }

  private record Networked(String own) implements Machine {
    @Override
    public String read(String path) {
      return "listen-client-urls: http://0.0.0.0:2378";
    }

    @Override
    public Optional<String> address() {
      return Optional.of(own);
    }
  }

  @Test
  void aFileMayNameWhereClientsAreHeardAlone() {
    assertThat(file("listen-client-urls: http://127.0.0.1:1").urls().advertiseClient())
        .hasToString("[http://localhost:2379]");
    assertThat(
            NodeConfig.read(List.of("--config-file=c"), Map.of(), new Networked("10.0.0.7"))
                .urls()
                .advertiseClient())
        .hasToString("[http://10.0.0.7:2378]");
  }

  @Test
  void peerUrlsThatAreListedNeedNotBeSaidAgain() {
    assertThat(
            flags("--name=b", "--initial-cluster=a=http://a:1,b=http://b:1,b=http://b:2")
                .urls()
                .advertisePeer())
        .hasToString("[http://b:1, http://b:2]");
  }

  @Test
  void hostsMayBeNamedAsDockerAndDnsNameThem() {
    NodeConfig config =
        flags(
            "--name=a",
            "--initial-advertise-peer-urls=http://milvus_etcd:2380",
            "--initial-cluster=,a=http://milvus_etcd:2380,b=http://etcd.7b:2380, ,",
            "--advertise-client-urls=http://milvus_etcd:2379");

    assertThat(config.bootstrap().cluster().peerUrlsByName()).containsOnlyKeys("a", "b");
    assertThat(config.urls().advertiseClient())
        .containsExactly(URI.create("http://milvus_etcd:2379"));
  }

  /// Go reads them so; member ids are made of the URLs as text.
  @Test
  void aSchemeInCapitalsIsTheSame() {
    assertThat(
            flags("--listen-client-urls=HTTP://127.0.0.1:0", "--advertise-client-urls=Http://A:1")
                .urls())
        .satisfies(urls -> assertThat(urls.listenClient()).hasToString("[http://127.0.0.1:0]"))
        .satisfies(urls -> assertThat(urls.advertiseClient()).hasToString("[http://A:1]"));
    assertThatThrownBy(() -> flags("--listen-peer-urls=HTTPS://127.0.0.1:0"))
        .hasMessageStartingWith("cannot listen on TLS for 127.0.0.1:0");
  }

  @Test
  void theInitialClusterMustHoldThisMember() {
    InitialCluster cluster = InitialCluster.read("a=http://a:1,b=http://b:1,a=http://a:2");

    assertThat(cluster.requireMember("a"))
        .containsExactly(URI.create("http://a:1"), URI.create("http://a:2"));
    assertThatThrownBy(() -> cluster.requireMember("c"))
        .isInstanceOf(ConfigRefused.class)
        .hasMessage("couldn't find local name \"c\" in the initial cluster configuration");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          abc | --initial-cluster has "abc", which is not name=url.
          a=http://h:1,b=http://h:1 | --initial-cluster names http://h:1 twice.
          """)
  void aListThatMakesNoSenseIsRefusedWhenItIsUsed(String list, String message) {
    InitialCluster cluster = flags("--initial-cluster=" + list).bootstrap().cluster();

    assertThatThrownBy(() -> cluster.requireMember("a"))
        .isInstanceOf(ConfigRefused.class)
        .hasMessage(message);
  }
}
