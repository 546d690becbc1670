package io.coxswain.server.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.harness.Checkout;
import io.coxswain.harness.MemberProcess;
import io.coxswain.harness.ProcessCluster;
import io.coxswain.harness.Programs;
import io.coxswain.harness.RealEtcd;
import io.coxswain.harness.StoreProcess;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// `check-swap` runs beside a real etcd, and the swap then does what the check predicted.
@Timeout(600)
class CheckSwapIT {
  @TempDir Path directory;
  private ProcessCluster cluster;
  private MemberProcess member;

  @BeforeEach
  void prepare() {
    cluster = new ProcessCluster(directory, List.of("a"), List.of());
    member = cluster.member("a");
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  @Test
  void passesWhileEtcdWritesAndChangesNoFile() throws Exception {
    start(RealEtcd.program(), "--backend-batch-interval=5ms", "--snapshot-count=200");
    for (int i = 0; i < 400; i++) {
      var _ = member.put("key" + i % 300, "v".repeat(5000));
    }
    try (OneSide client = new OneSide(member.clientUrl())) {
      var _ = client.ask("Compact revision: 350");
    }
    AtomicBoolean done = new AtomicBoolean();
    CompletableFuture<Void> writer =
        CompletableFuture.runAsync(() -> {
          while (!done.get()) {
            var _ = member.put("key0", "again");
          }
        });
    try {
      assertThat(check(0)).contains("A swap would work", "keys 300,");
    } finally {
      done.set(true);
      writer.join();
    }

    member.kill();
    String files = listFiles();
    assertThat(check(0, "--log-outputs=" + member.data().resolve("log"))).contains("keys 300,");
    assertThat(listFiles()).isEqualTo(files);

    start(Checkout.launcher());
    assertThat(member.pairs("a", "z")).hasSize(300);
    assertThat(check(1)).contains("already converted");
  }

  @Test
  void reportsTheRefusalsOfTheSwap() throws Exception {
    start(RealEtcd.program());
    var _ = member.put("by", "etcd");
    member.kill();

    assertBothRefuse(
        "--cert-file",
        "--listen-metrics-urls=https://127.0.0.1:1",
        "--cert-file=missing",
        "--key-file=missing");
    assertBothRefuse("--auth-token", "--auth-token=jwt,sign-method=HS256,priv-key=missing");
    Path wal = member.data().resolve("member/wal");
    Files.createSymbolicLink(wal, Files.move(wal, directory.resolve("disk")));
    assertBothRefuse("is a symbolic link");

    start(RealEtcd.program());
    assertThat(member.pairs("a", "z")).containsOnlyKeys("by");
  }

  /// Only etcd 3.5 accepts the v2 write. The later releases ignore the variable.
  @ParameterizedTest
  @ValueSource(strings = {"--snapshot-count=1", "--snapshot-count=1000"})
  void enableV2PreventsASwapOnlyIfThereAreV2Keys(String snapshots) throws Exception {
    member.setVariable("ETCD_ENABLE_V2", "true");
    start(RealEtcd.program(), snapshots);
    assertThat(check(0, "--enable-v2")).contains("Warning: --enable-v2");
    boolean written = putV2Key();
    for (int i = 0; i < 5; i++) {
      var _ = member.put("by", "etcd");
    }
    member.stop();

    assertThat(written).isEqualTo(member.log().contains("\"etcd-version\":\"3.5."));
    if (written) {
      assertBothRefuse("v2 keys", "--enable-v2");
      member.setVariable("ETCD_ENABLE_V2", "false");
    }
    start(Checkout.launcher());
    assertThat(member.pairs("a", "z")).containsOnlyKeys("by");
  }

  @Test
  void aFileWithLeftoversStartsBothWithoutALocale() throws Exception {
    String yaml =
        """
        data-dir: "%s/donn\\xe9es"
        listen-client-urls: %s
        listen-peer-urls: %s
        client-transport-security: {cert-file: missing, key-file: missing}
        config-file: other.yml
        enable-v2: true
        experimental-initial-corrupt-check: true
        experimental-watch-progress-notify-interval: 5000000000
        auto-compaction-mode: revision
        auto-compaction-retention: 5m
        max-request-bytes: 10737418240
        max-txn-ops: 10000000000
        snapshot-count: 18446744073709551615
        metrics: all
        """
            .formatted(directory, member.clientUrl(), cluster.peerUrl("a"));
    Path file = Files.writeString(directory.resolve("etcd.yml"), yaml);
    member.addFlag("--config-file=" + file);
    member.setVariable("LC_ALL", "C");
    start(RealEtcd.program());
    var _ = member.put("by", "etcd");
    member.kill();

    for (String leftover : List.of("discovery: http://127.0.0.1:1/t", "proxy: 'on'")) {
      Files.writeString(file, yaml + leftover);
      start(Checkout.launcher());
      var _ = member.put("large", "v".repeat(2 << 20));
      assertThat(member.pairs("a", "z")).containsOnlyKeys("by", "large");
      member.kill();
    }
  }

  private boolean putV2Key() throws Exception {
    HttpRequest put =
        HttpRequest.newBuilder(URI.create(member.clientUrl() + "/v2/keys/k?value=v"))
            .version(HttpClient.Version.HTTP_1_1)
            .PUT(HttpRequest.BodyPublishers.noBody())
            .build();
    try (HttpClient http = HttpClient.newHttpClient()) {
      return http.send(put, HttpResponse.BodyHandlers.discarding()).statusCode() == 201;
    }
  }

  private void assertBothRefuse(String reason, String... flags) throws Exception {
    String refusal = check(1, flags).lines().toList().getLast();
    assertThat(refusal).contains(reason);
    member.useProgram(List.of(Checkout.launcher().toString()));
    member.start(flags);
    assertThat(member.awaitExit()).isOne();
    assertThat(member.logTail()).contains(refusal);
    assertThat(member.data().resolve("member/snap/db")).exists();
  }

  private String check(int exitCode, String... flags) throws Exception {
    try (StoreProcess check =
        new StoreProcess(
            "check",
            directory.resolve("check.log"),
            List.of("check-swap", "--data-dir=" + member.data()))) {
      check.start(flags);
      assertThat(check.awaitExit()).as(check::logTail).isEqualTo(exitCode);
      return check.logTail();
    }
  }

  private String listFiles() throws Exception {
    return Programs.run("find", member.data().toString(), "-printf", "%p %s %C@\n");
  }

  private void start(Path program, String... flags) throws Exception {
    member.useProgram(List.of(program.toString()));
    member.start(flags);
    member.await("to serve", () -> member.logTail(200).contains("ready to serve client requests"));
    member.awaitLeader();
  }
}
