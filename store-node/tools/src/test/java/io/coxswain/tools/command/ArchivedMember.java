package io.coxswain.tools.command;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.coxswain.api.admin.DescribeRequest;
import io.coxswain.api.etcd.AuthEnableRequest;
import io.coxswain.api.etcd.AuthRoleAddRequest;
import io.coxswain.api.etcd.AuthUserAddRequest;
import io.coxswain.api.etcd.AuthUserGrantRoleRequest;
import io.coxswain.api.etcd.CompactionRequest;
import io.coxswain.api.etcd.DeleteRangeRequest;
import io.coxswain.api.schedule.Schedule;
import io.coxswain.client.ClientCredentials;
import io.coxswain.client.Endpoints;
import io.coxswain.harness.MemberProcess;
import io.coxswain.harness.ProcessCluster;
import io.coxswain.server.base.version.FeatureLevel;
import io.coxswain.server.node.ToolSupport;
import io.coxswain.tools.agent.Agent;
import io.coxswain.tools.agent.GrpcSource;
import io.coxswain.tools.agent.Policy;
import io.coxswain.tools.archive.Archives;
import io.coxswain.tools.archive.Codec;
import io.coxswain.tools.archive.Retention;
import io.coxswain.tools.archive.Scratch;
import io.coxswain.tools.storage.DirectoryStore;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A member with authentication, and an encrypted archive that grows only when the test calls [#ship()].
final class ArchivedMember implements AutoCloseable {
  /// Below the size of a restore's transactions, so that it has to split them.
  static final int TXN_OPS_MAX = 64;

  private final Path directory;
  private final ProcessCluster cluster;
  final MemberProcess member;
  private @Nullable GrpcSource source;
  private @Nullable Agent agent;
  private Path storage;

  record Result(int exitCode, String out, String err) {
    /// The output of a command that must have succeeded, with single spaces between columns.
    List<String> rows() {
      assertThat(exitCode).as(err).isZero();
      return out.lines().map(line -> line.replaceAll(" +", " ")).toList();
    }

    String error() {
      assertThat(exitCode).as(err).isEqualTo(1);
      assertThat(err).doesNotContain("Exception");
      return err;
    }
  }

  ArchivedMember(Path directory) {
    this.directory = directory;
    this.storage = directory;
    this.cluster =
        new ProcessCluster(
            directory, List.of("a"), List.of("--bcrypt-cost=4", "--max-txn-ops=" + TXN_OPS_MAX));
    this.member = cluster.member("a");
  }

  void start() throws IOException, InterruptedException {
    cluster.start();
    member.await(
        "the highest feature level",
        () ->
            member
                    .admin()
                    .describe(DescribeRequest.getDefaultInstance())
                    .getIdentity()
                    .getClusterFeatureLevel()
                == FeatureLevel.HIGHEST.number());
    var _ = member.auth().roleAdd(AuthRoleAddRequest.newBuilder().setName("root").build());
    for (String user : List.of("root", "app")) {
      var _ =
          member
              .auth()
              .userAdd(AuthUserAddRequest.newBuilder().setName(user).setPassword("secret").build());
      var _ =
          member
              .auth()
              .userGrantRole(
                  AuthUserGrantRoleRequest.newBuilder().setUser(user).setRole("root").build());
    }
    var _ = member.auth().authEnable(AuthEnableRequest.getDefaultInstance());
    Files.writeString(directory.resolve("username"), "root");
    Files.writeString(directory.resolve("password"), "secret");
    Files.writeString(directory.resolve("key"), "k".repeat(32));
    source =
        new GrpcSource(
            new Endpoints(
                List.of(URI.create(member.clientUrl())),
                ClientCredentials.fromDirectory(directory),
                null),
            0);
  }

  /// Empties the store, and starts a new archive with a snapshot.
  void reset() throws IOException, InterruptedException {
    member.logIn("app", "secret");
    delete("a", "z");
    compact();
    storage = Files.createTempDirectory(directory, "storage");
    Scratch scratch = Scratch.createIn(directory);
    Archives archives =
        new Archives(
            new DirectoryStore(storage),
            Codec.withKey(Files.readAllBytes(directory.resolve("key"))),
            scratch);
    String id = Long.toHexString(requireNonNull(source).read(0).getClusterId());
    agent =
        new Agent(
            new Agent.Parts(
                source, archives, id, ToolSupport::loadSnapshot, scratch, InstantSource.system()),
            new Policy(
                "", new Schedule("0 0 29 2 *"), new Retention(10, Optional.empty()), true, false));
    snapshot("first");
  }

  void snapshot(String name) throws InterruptedException {
    Agent running = requireNonNull(agent);
    running.requestBackup(name);
    member.await(
        "a snapshot",
        () -> {
          for (var step : running.workerSteps()) {
            var _ = step.get();
          }
          return running.report().getBackupsList().stream()
              .anyMatch(backup -> backup.getRequest().equals(name));
        });
  }

  /// Archives all writes so far, and returns a time between them and any later ones.
  Instant ship() throws InterruptedException {
    requireNonNull(agent).stop();
    Instant between = Instant.now().plusMillis(1);
    member.await("the clock", () -> Instant.now().isAfter(between.plusMillis(1)));
    return between;
  }

  Path newestSegment() throws IOException {
    try (Stream<Path> files = Files.walk(storage)) {
      return files
          .filter(file -> file.toString().endsWith(".log.gz.enc"))
          .max(Path::compareTo)
          .orElseThrow();
    }
  }

  long delete(String key, String end) {
    return member
        .kv()
        .deleteRange(
            DeleteRangeRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(key))
                .setRangeEnd(ByteString.copyFromUtf8(end))
                .build())
        .getHeader()
        .getRevision();
  }

  void compact() {
    var _ =
        member
            .kv()
            .compact(
                CompactionRequest.newBuilder().setRevision(member.put("compacted", "")).build());
  }

  /// What `backup export` and `backup restore` say about the state that they restore.
  String describeRestore(@Nullable Instant time) throws IOException {
    RecoveryOptions options = new RecoveryOptions();
    options.storage.storage = storage.toString();
    options.storage.key = directory.resolve("key");
    options.time = time;
    try (Scratch scratch = Scratch.createIn(directory)) {
      return options.fetch(scratch, scratch.file("snapshot"), new Progress()).description();
    }
  }

  Result history(String arguments) {
    return run("history " + arguments, _ -> {});
  }

  Result restore(String arguments) {
    return restore(arguments, _ -> {});
  }

  /// @param onMessage runs on the command's thread, so it can write at an exact step
  Result restore(String arguments, Consumer<String> onMessage) {
    return run(
        "restore-prefix " + arguments,
        onMessage,
        "--wait-seconds=0",
        "--endpoints=" + member.clientUrl(),
        "--credentials=" + directory);
  }

  /// Flags in `line` override the working ones.
  private Result run(String line, Consumer<String> onMessage, String... flags) {
    List<String> words = new ArrayList<>(List.of(("backup " + line).split(" ", -1)));
    words.addAll(2, List.of(flags));
    words.addAll(
        2,
        List.of(
            "--storage=" + storage,
            "--scratch=" + directory,
            "--encryption-key=" + directory.resolve("key")));
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    PrintWriter messages =
        new PrintWriter(err) {
          @Override
          public void write(String text) {
            super.write(text);
            onMessage.accept(text);
          }
        };
    int exitCode =
        Commands.commandLine()
            .setOverwrittenOptionsAllowed(true)
            .setOut(new PrintWriter(out))
            .setErr(messages)
            .execute(words.toArray(String[]::new));
    return new Result(exitCode, out.toString(), err.toString());
  }

  @Override
  public void close() {
    Optional.ofNullable(source).ifPresent(GrpcSource::close);
    cluster.close();
  }
}
