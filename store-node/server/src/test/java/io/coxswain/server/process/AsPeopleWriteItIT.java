package io.coxswain.server.process;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.coxswain.api.etcd.MemberAddRequest;
import io.coxswain.api.etcd.RangeRequest;
import io.coxswain.harness.FreePorts;
import io.coxswain.harness.MemberProcess;
import io.coxswain.harness.ProcessCluster;
import io.coxswain.server.frontend.gateway.H2Client;
import io.coxswain.server.frontend.gateway.Neighbour;
import io.grpc.Metadata;
import io.grpc.stub.MetadataUtils;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Members as processes, set up and asked in ways that etcd takes: what compose files, charts, etcd's own sample and hurried people hold.
@Timeout(600)
class AsPeopleWriteItIT {
  private static final int LONG_HEADER_CHARS = 60 << 10;
  private static final int LARGE_VALUE_BYTES = 1_400_000;

  /// Shared by the tests that only send requests.
  private static MemberProcess shared;

  @TempDir Path directory;

  @BeforeAll
  static void startShared(@TempDir Path home) throws Exception {
    shared = new ProcessCluster(home, List.of("a"), List.of()).member("a");
    shared.start();
    shared.awaitLeader();
  }

  @AfterAll
  static void stopShared() {
    shared.close();
  }

  @Test
  void etcdsSampleFileStartsAMember() throws Exception {
    int port = FreePorts.one();
    String sample =
        Files.readString(Path.of("src/test/resources/config/sample.yml"))
            .replace("data-dir:\n", "data-dir: %s\n".formatted(directory.resolve("data")))
            .replace("localhost:2379", "localhost:" + port)
            .replace("localhost:2380", "localhost:" + FreePorts.one());
    Path file = Files.writeString(directory.resolve("etcd.yml"), sample);
    MemberProcess member =
        new MemberProcess("default", directory, port, List.of("--config-file=" + file));
    try {
      member.start();
      member.awaitLeader();
      assertThat(member.put("key", "value")).isEqualTo(2);
    } finally {
      member.close();
    }
  }

  /// Two members need each other, so each has dialled a name that Java takes for none.
  @Test
  void variablesOfAComposeFileStartACluster() throws Exception {
    Map<String, String> hosts = Map.of("a", "milvus_etcd", "b", "etcd.7b");
    Path hostsFile =
        Files.writeString(
            directory.resolve("hosts"), "127.0.0.1 localhost milvus_etcd etcd.7b new_member\n");
    ProcessCluster cluster = new ProcessCluster(directory, List.of("a", "b"), List.of());
    String listed =
        cluster
            .listOf(List.of("a", "b"))
            .replace("a=http://127.0.0.1", "a=HTTP://" + hosts.get("a"))
            .replace("b=http://127.0.0.1", "b=http://" + hosts.get("b"));
    try {
      for (MemberProcess member : cluster.members()) {
        member.setVariable("JAVA_TOOL_OPTIONS", "-Djdk.net.hosts.file=" + hostsFile);
        member.setVariable("ETCD_STRICT_RECONFIG_CHECK", "False");
        member.setVariable("ETCD_SNAPSHOT_COUNT", "0");
        member.setVariable(
            "ETCD_LOG_OUTPUTS", "stderr," + directory.resolve(member.name() + ".log"));
        member.setVariable("ETCD_CERT_FILE", "");
        member.setVariable("ETCD_QUOTA_BACKEND_BYTES", "");
        member.setVariable("ETCD_INITIAL_CLUSTER_TOKEN", "");
        member.start(
            "--initial-cluster=" + listed + ",",
            "--initial-advertise-peer-urls="
                + cluster
                    .peerUrl(member.name())
                    .replace("127.0.0.1", String.valueOf(hosts.get(member.name()))));
      }
      for (MemberProcess member : cluster.members()) {
        member.awaitLeader();
      }
      MemberProcess asked = cluster.member("a");
      assertThat(asked.put("key", "value")).isEqualTo(2);
      assertThat(directory.resolve("b.log")).content().contains("ready to serve");
      assertThat(asked.log()).contains("ready to serve");
      assertThat(addMember(asked, " HTTP://new_member:2380")).isEqualTo("http://new_member:2380");
    } finally {
      cluster.close();
    }
  }

  /// It is known by the URLs that it was added with. A restart does not need the list at all.
  @Test
  void aMemberJoinsWithoutSayingItsAddressTwice() throws Exception {
    ProcessCluster cluster = new ProcessCluster(directory, List.of("a", "b"), List.of());
    MemberProcess founder = cluster.member("a");
    MemberProcess joining = cluster.member("b");
    try {
      founder.start("--initial-cluster=" + cluster.listOf(List.of("a")));
      founder.awaitLeader();
      addMember(founder, cluster.peerUrl("b"));
      joining.start("--initial-cluster-state=existing", "--initial-advertise-peer-urls=");
      joining.awaitLeader();
      joining.stop();
      joining.start("--initial-cluster=nonsense");
      joining.awaitLeader();
      assertThat(joining.log()).contains("which is not name=url.", "ignoring --initial-cluster");
      assertThat(joining.put("key", "value")).isEqualTo(2);
    } finally {
      cluster.close();
    }
  }

  @Test
  void withoutItsGatewayAMemberAnswersNoJson() throws Exception {
    try (ProcessCluster cluster =
        new ProcessCluster(directory, List.of("a"), List.of("--enable-grpc-gateway=false"))) {
      cluster.start();
      MemberProcess member = cluster.member("a");
      assertThat(member.put("key", "value")).isEqualTo(2);
      assertThat(post(member, "/v3/kv/range", "{\"key\":\"aw==\"}").statusCode()).isEqualTo(404);
    }
  }

  /// As etcd since 3.6.11: a quorum of what will be has to be connected, not everybody.
  @Test
  void aMemberIsAddedWhileOneOfFourIsDown() throws Exception {
    try (ProcessCluster cluster =
        new ProcessCluster(directory, List.of("a", "b", "c", "d"), List.of())) {
      cluster.start();
      MemberProcess asked = cluster.member("a");
      cluster.member("d").kill();
      asked.await(
          "to take a member in",
          () -> addMember(asked, "http://127.0.0.1:1").equals("http://127.0.0.1:1"));
      assertThat(asked.put("and", "writes go on")).isPositive();
    }
  }

  @Test
  void aRequestThatMakesNoSenseIsToldSoAndCostsNobodyElseAnything() throws Exception {
    InetSocketAddress address =
        new InetSocketAddress(clientUrl(shared).getHost(), clientUrl(shared).getPort());
    try (H2Client connection = new H2Client(address)) {
      Neighbour neighbour = new Neighbour(connection, _ -> {});
      for (String malformed : List.of("{", "nope", "{\"key\":1}", "{\"key\":\"*\"}", "[]")) {
        H2Client.Answering refused =
            connection.send(
                "POST", "/v3/kv/range", "application/json", malformed.getBytes(UTF_8), true);
        assertThat(refused.pieces.take()).startsWith("{\"code\":3,\"message\":\"");
        HttpResponse<String> overHttp1 = post(shared, "/v3/kv/range", malformed);
        assertThat(overHttp1.statusCode()).isEqualTo(400);
        assertThat(overHttp1.body()).startsWith("{\"code\":3,\"message\":\"");
        neighbour.requireService();
      }
    }
  }

  @Test
  void largeValuesAndLongHeadersAreTaken() throws Exception {
    String value = Base64.getEncoder().encodeToString(new byte[LARGE_VALUE_BYTES]);
    String put = "{\"key\":\"aw==\",\"value\":\"%s\"}".formatted(value);
    assertThat(post(shared, "/v3/kv/put", put).statusCode()).isEqualTo(200);
    Metadata token = new Metadata();
    token.put(
        Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER), "t".repeat(LONG_HEADER_CHARS));
    RangeRequest count =
        RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8("k")).setCountOnly(true).build();
    assertThat(
            shared
                .kv()
                .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(token))
                .range(count)
                .getCount())
        .isEqualTo(1);
  }

  private static URI clientUrl(MemberProcess member) {
    return URI.create("http://" + member.address());
  }

  private static HttpResponse<String> post(MemberProcess member, String path, String body)
      throws Exception {
    try (HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
      return http.send(
          HttpRequest.newBuilder(clientUrl(member).resolve(path))
              .POST(BodyPublishers.ofString(body))
              .build(),
          BodyHandlers.ofString());
    }
  }

  /// The new member's address, as the cluster keeps it.
  private static String addMember(MemberProcess asked, String url) {
    return asked
        .cluster()
        .memberAdd(MemberAddRequest.newBuilder().addPeerURLs(url).build())
        .getMember()
        .getPeerURLs(0);
  }
}
