package io.coxswain.cli.integration;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.api.auth.Permission;
import io.coxswain.api.etcd.AuthRoleAddRequest;
import io.coxswain.api.etcd.AuthRoleDeleteRequest;
import io.coxswain.api.etcd.AuthRoleGrantPermissionRequest;
import io.coxswain.api.etcd.AuthUserGrantRoleRequest;
import io.coxswain.api.etcd.CompactionRequest;
import io.coxswain.api.etcd.RangeRequest;
import io.coxswain.api.etcd.TxnRequest;
import io.coxswain.api.mvcc.KeyValue;
import io.coxswain.api.text.KeyText;
import io.coxswain.cli.keys.KeyReader;
import io.coxswain.cli.keys.KeySpan;
import io.coxswain.cli.screen.ByteStreams;
import io.coxswain.harness.FreePorts;
import io.coxswain.harness.MemberProcess;
import io.coxswain.harness.Poller;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// `get`, `put`, `del`, `ls` and `watch` against real members.
@ExtendWith(SharedMembers.Resolver.class)
class KeyCommandsIT {
  private final SharedMembers members;
  private final MemberProcess member;
  private final Cli cli;

  KeyCommandsIT(SharedMembers members) throws InterruptedException {
    this.members = members;
    this.member = members.follower();
    // Nothing listens on the first endpoint.
    this.cli = Cli.at("127.0.0.1:" + FreePorts.one() + "," + member.address());
  }

  @AfterEach
  void deleteKeys() {
    cli.run("del", "t/", "--prefix", "--yes").ok();
  }

  @Test
  void textIsStoredAndPrintedAsTyped() {
    cli.run("put", "t/a", "grün\n\\x41").ok();
    assertThat(cli.run("get", "t/a").ok()).isEqualTo("grün\n\\x41\n");
    assertThat(cli.run("del", "t/a").ok()).contains("deleted 1 key ");
    assertThat(cli.run("get", "t/a").error()).contains("does not exist");
  }

  @Test
  void binaryDataIsEscapedUnlessRawOutputIsRedirected() throws IOException {
    byte[] value = {27, '[', '2', 'J', 0, -1};
    String key = "t/\\x1b\\xff";
    cli.runWithInput(value, "put", key).ok();

    assertThat(cli.run("get", key).ok()).isEqualTo("\\x1b[2J\\x00\\xff\n");
    assertThat(cli.run("get", key, "--prefix").ok()).isEqualTo(key + "  \\x1b[2J\\x00\\xff\n");
    assertThat(cli.run("ls", "t/").ok()).contains(key);
    assertThat(cli.run("get", key, "-o", "json").json().path("value").binaryValue())
        .isEqualTo(value);
    assertThat(cli.typing("").run("get", key, "--raw").error()).contains("Redirect");
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    assertThat(runInto(file, new StringWriter(), "get", key, "--raw")).isZero();
    assertThat(file.toByteArray()).isEqualTo(value);
  }

  @Test
  void deletingAPrefixNeedsConfirmation() {
    putKeys("t/a/", 3);
    member.put("t/a0", "outside");

    assertThat(cli.run("del", "t/a/", "--prefix").error()).contains("3 keys", "--yes");
    assertThat(cli.typing("no").run("del", "t/a/", "--prefix").error()).contains("cancelled");
    assertThat(cli.run("del", "", "--prefix", "--yes").error()).contains("--all-keys");
    assertThat(cli.typing("delete").run("del", "t/a/", "--prefix").ok()).contains("deleted 3 keys");
    assertThat(cli.run("get", "t/", "--prefix").ok()).isEqualTo("t/a0  outside\n");
  }

  @Test
  void listingSkipsTheKeysBelowALevelAndReadsTheLatestRevision() {
    putKeys("t/big/", 100);
    putKeys("t/small/", 2);
    List.of("t/", "t/big", "t/big/", "t/big0").forEach(key -> member.put(key, ""));
    assertThat(cli.run("ls", "t/").ok().lines().map(String::strip))
        .containsExactly(
            "KEYS  NAME", "1  t/", "1  t/big", "101  t/big/", "1  t/big0", "2  t/small/");
    assertThat(cli.run("ls", "t/big/").ok().lines()).hasSize(102).doesNotHaveDuplicates();
    assertThat(cli.run("ls").ok()).contains("106  t/\n");

    List<RangeRequest> before = requestsToList("t/");
    putKeys("t/big/more/", 100);
    assertThat(requestsToList("t/"))
        .isEqualTo(before)
        .hasSize(3)
        .allMatch(request -> request.getRevision() == 0);
  }

  @Test
  void allPagesAreReadAtOneRevision() {
    putKeys("t/", 100);
    List<KeyValue> read = new ArrayList<>();
    new KeyReader(request -> member.kv().range(request))
        .readPages(
            KeySpan.ofPrefix(KeyText.parse("t/")).newRangeRequest().build(),
            page -> {
              read.addAll(page);
              member.put("t/later", "");
            });
    assertThat(read).hasSize(100).doesNotHaveDuplicates();
  }

  @Test
  void aWatchResumesAfterARestartAndEndsWhenItsPipeCloses() throws Exception {
    MemberProcess leader = members.leader();
    StringWriter err = new StringWriter();
    Pipe pipe = Pipe.open();
    CompletableFuture<Integer> exitCode =
        CompletableFuture.supplyAsync(
            () -> runInto(Channels.newOutputStream(pipe.sink()), err, "watch", "t/", "--prefix"),
            task -> Thread.ofPlatform().daemon().start(task));
    try (BufferedReader lines = new BufferedReader(Channels.newReader(pipe.source(), UTF_8))) {
      leader.await("the watch starts", () -> err.toString().contains("Watching"));
      long first = leader.put("t/a", "1");
      assertThat(lines.readLine()).isEqualTo(first + "  PUT  t/a  1");
      member.stop();
      long missed;
      try {
        missed = leader.put("t/b", "2");
      } finally {
        member.start();
        member.awaitLeader();
      }
      assertThat(lines.readLine()).as("%s", err).isEqualTo(missed + "  PUT  t/b  2");
    }
    leader.put("t/c", "3");
    assertThat(exitCode).succeedsWithin(Poller.DEFAULT_TIMEOUT).isEqualTo(141);
    assertThat(err.toString()).contains("Reconnecting").doesNotContain("error: ");
  }

  @Test
  void aCompactedRevisionIsAnError() {
    String old = "--revision=" + member.put("t/a", "1");
    long latest = member.put("t/a", "2");
    assertThat(cli.run("get", "t/a", old).ok()).isEqualTo("1\n");
    var _ = member.kv().compact(CompactionRequest.newBuilder().setRevision(latest).build());

    assertThat(cli.run("get", "t/a", old).error()).contains("compacted");
    assertThat(cli.run("watch", "t/a", old).error()).contains("before revision " + latest);
  }

  @Test
  void aUserOfAStoreClusterIsLimitedToItsPrefix(@TempDir Path directory) throws Exception {
    members.asRoot(auth -> auth.roleAdd(AuthRoleAddRequest.newBuilder().setName("t").build()));
    try (MockStoreCluster cluster = new MockStoreCluster(members)) {
      members.enableAuthentication("secret");
      Permission prefix =
          Permission.newBuilder()
              .setPermType(Permission.Type.READWRITE)
              .setKey(KeyText.parse("t/"))
              .setRangeEnd(KeyText.parse("t0"))
              .build();
      members.asRoot(auth ->
          auth.roleGrantPermission(
              AuthRoleGrantPermissionRequest.newBuilder().setName("t").setPerm(prefix).build()));
      members.asRoot(auth ->
          auth.userGrantRole(
              AuthUserGrantRoleRequest.newBuilder().setUser("app").setRole("t").build()));
      cluster.requireTls();
      cluster.secret("config-user-app", members.certificateOf("app"));
      Cli plugin = Cli.plugin(cluster.api.kubeconfig(directory, "shop"));

      plugin.run("put", "config", "t/a", "1", "--user=app").ok();
      assertThat(plugin.run("ls", "config", "t/", "--user=app").ok()).contains("t/a");
      assertThat(cli.run("get", "t/a", "--user=app:secret").ok()).isEqualTo("1\n");
      for (String command : List.of("get", "del", "ls", "watch")) {
        assertThat(plugin.run(command, "config", "other", "--user=app").error())
            .contains("roles must cover");
      }
      assertThat(cli.run("get", "t/a").error()).contains("authentication is required");
      assertThat(plugin.run("get", "confi", "t/a").error()).contains("no StoreCluster confi");
    } finally {
      members.disableAuthentication();
      members.asRoot(
          auth -> auth.roleDelete(AuthRoleDeleteRequest.newBuilder().setRole("t").build()));
    }
  }

  /// Runs a command with its output redirected, and then closes that output.
  private int runInto(OutputStream out, StringWriter err, String... arguments) {
    PrintWriter messages = new PrintWriter(err, true);
    try (out) {
      return cli.run(
          messages,
          messages,
          new ByteStreams(InputStream.nullInputStream(), out, false),
          arguments);
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  private List<RangeRequest> requestsToList(String prefix) {
    List<RangeRequest> requests = new ArrayList<>();
    new KeyReader(
            request -> {
              requests.add(request);
              return member.kv().range(request);
            })
        .listLevel(KeyText.parse(prefix), _ -> {});
    return requests;
  }

  private void putKeys(String prefix, int count) {
    TxnRequest.Builder txn = TxnRequest.newBuilder();
    for (int i = 0; i < count; i++) {
      txn.addSuccessBuilder().getRequestPutBuilder().setKey(KeyText.parse(prefix + i));
    }
    var _ = member.kv().txn(txn.build());
  }
}
