package io.coxswain.tools.command;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.coxswain.api.admin.DescribeRequest;
import io.coxswain.api.backup.AgentReport;
import io.coxswain.api.etcd.AuthEnableRequest;
import io.coxswain.api.etcd.AuthRoleAddRequest;
import io.coxswain.api.etcd.AuthUserAddRequest;
import io.coxswain.api.etcd.AuthUserChangePasswordRequest;
import io.coxswain.api.etcd.AuthUserGrantRoleRequest;
import io.coxswain.api.etcd.CompactionRequest;
import io.coxswain.api.etcd.DeleteRangeRequest;
import io.coxswain.api.etcd.LeaseGrantRequest;
import io.coxswain.api.etcd.LeaseGrpc;
import io.coxswain.api.etcd.LeaseKeepAliveRequest;
import io.coxswain.api.etcd.WatchGrpc;
import io.coxswain.api.standby.ReplicatorReport;
import io.coxswain.api.standby.StandbyState;
import io.coxswain.client.Connection;
import io.coxswain.harness.FreePorts;
import io.coxswain.harness.MemberProcess;
import io.coxswain.harness.ProcessCluster;
import io.grpc.Metadata;
import io.grpc.StatusException;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.MetadataUtils;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The procedures of `docs/standby.md`, on two clusters of one member with authentication.
@Timeout(600)
class StandbyIT {
  private static final long LEASE = 7;

  @TempDir Path directory;
  private String password = "pw";

  @Test
  void aPairSwitchesOverAndBackAndThenFailsOver() throws Exception {
    try (ProcessCluster eastSite = site("east");
        ProcessCluster westSite = site("west")) {
      MemberProcess east = eastSite.member("east");
      MemberProcess west = westSite.member("west");
      eastSite.start();
      east.await("feature level 2", () -> east.content().featureLevel() >= 2);
      enableAuth(east);
      seed(west, east);
      try (HelperProcess<ReplicatorReport> replicator = replicator(west, east)) {
        followsThePrimary(east, west, replicator);
        rotatesThePassword(east, west, replicator);
        checksBeforehand(east, west, replicator);
        switchesUnderAWriter(east, west);
        replicator.kill();
        failsOver(east, west, replicator);
      }
    }
  }

  @Test
  void aRecoveredPrimaryIsFencedAndListsItsWrites() throws Exception {
    try (ProcessCluster eastSite =
            new ProcessCluster(directory, List.of("a", "b", "c"), List.of("--bcrypt-cost=4"));
        ProcessCluster westSite = site("west")) {
      MemberProcess survivor = eastSite.member("a");
      MemberProcess lost = eastSite.member("b");
      MemberProcess west = westSite.member("west");
      eastSite.start();
      survivor.await("feature level 4", () -> survivor.content().featureLevel() >= 4);
      enableAuth(survivor);
      survivor.stop();
      lost.await("a write", () -> logIn(lost) && lost.put("key", "before") > 0);
      seed(west, lost);
      eastSite.members().forEach(MemberProcess::kill);
      survivor.start("--recover-quorum");
      survivor.await("a login", () -> logIn(survivor));
      long recovered = survivor.put("key", "after");

      standby("promote", west, survivor, "--force").succeedsWith("The other cluster is fenced.");

      assertThat(west.pairs("key", "kez")).containsEntry("key", "before");
      standby("lost-writes", west, survivor, "--values")
          .succeedsWith(recovered + " put key after\n");
      assertThat(west.readIndex()).isGreaterThan(recovered);
    }
  }

  @Test
  void aCompactionHidesNeitherReplayedNorLostWrites() throws Exception {
    try (ProcessCluster eastSite = site("east");
        ProcessCluster westSite = site("west")) {
      MemberProcess east = eastSite.member("east");
      MemberProcess west = westSite.member("west");
      eastSite.start();
      east.await("feature level 3", () -> east.content().featureLevel() >= 3);
      enableAuth(east);
      // More than one page of the comparison.
      LongStream.range(0, 510).forEach(number -> east.put("kept/" + number, ""));
      List.of("a", "changed", "m", "z").forEach(key -> east.put(key, "old"));
      seed(west, east);
      listsReplayedWrites(east, west);
      listsCompactedLostWrites(east, west);
    }
  }

  private void listsReplayedWrites(MemberProcess east, MemberProcess west) throws Exception {
    Path home = Files.createDirectory(directory.resolve("agent"));
    String storage = "--storage=" + Files.createDirectory(home.resolve("storage"));
    String scratch = "--scratch=" + home;
    List<String> run =
        List.of(
            "backup",
            "run",
            storage,
            scratch,
            "--endpoints=" + west.clientUrl(),
            "--credentials=" + directory);
    try (var agent = new HelperProcess<>(home, AgentReport.getDefaultInstance(), run)) {
      agent.await(report -> report.getBackupsCount() > 0);
      east.put("k", "1");
      delete(east, "k");
      compact(east, east.put("other", ""));
      long last = east.put("k", "2");
      try (var _ = replicator(west, east)) {
        west.await("to catch up", () -> west.status().getHeader().getRevision() == last);
      }
      long replayed = Instant.now().getEpochSecond();
      agent.await(report -> report.getRestorableUntil().getSeconds() > replayed);
    }
    String history =
        new CommandRunner(directory)
            .run(List.of("backup", "history", "k", storage, scratch))
            .output();
    assertThat(history.lines().filter(line -> line.endsWith(" k")))
        .map(line -> line.replaceFirst(".*Z +", "").replaceAll(" +", " "))
        .containsExactly("root put put k", "root delete delete k", "root put put k");
  }

  private void listsCompactedLostWrites(MemberProcess east, MemberProcess west) throws Exception {
    long created = east.put("created", "1");
    east.put("changed", "1");
    long changed = east.put("changed", "2");
    List.of("a", "m", "z").forEach(key -> delete(east, key));
    long compacted = east.put("edge", "1");
    compact(east, compacted);
    east.put("changed", "3");
    standby("promote", west, east, "--force").succeedsWith("The other cluster is fenced.");
    west.put("only-west", "1");

    CommandRunner.Run lost = standby("lost-writes", west, east, "--values");

    lost.failsWith("those below %d are compacted".formatted(compacted));
    assertThat(lost.output().lines().filter(line -> line.matches("\\S+ (put|delete) .*")))
        .containsExactly(
            "? delete a",
            changed + " put changed 2",
            created + " put created 1",
            "? delete m",
            "? delete z",
            compacted + " put edge 1",
            (compacted + 1) + " put changed 3");
  }

  private static void delete(MemberProcess member, String key) {
    var _ =
        member
            .kv()
            .deleteRange(
                DeleteRangeRequest.newBuilder().setKey(ByteString.copyFromUtf8(key)).build());
  }

  private static void compact(MemberProcess member, long revision) {
    var _ = member.kv().compact(CompactionRequest.newBuilder().setRevision(revision).build());
  }

  private void followsThePrimary(
      MemberProcess east, MemberProcess west, HelperProcess<ReplicatorReport> replicator)
      throws Exception {
    var _ =
        east.lease().leaseGrant(LeaseGrantRequest.newBuilder().setID(LEASE).setTTL(900).build());
    long revision = east.put("large", "x".repeat(1_500_000));
    replicator.await(report -> report.getLocal().getRevision() == revision);

    assertThat(west.content().hash(revision).getHash())
        .isEqualTo(east.content().hash(revision).getHash());
    assertThat(replicator.page("/metrics")).contains("coxswain_standby_lag_seconds ");
    assertThat(role(west)).isEqualTo(StandbyState.Role.STANDBY);
    assertThat(replicator.request("force-1", "wrong")).isEqualTo(403);
    assertThatThrownBy(() -> west.put("a", "1")).hasMessageContaining("this cluster is a standby");
    assertThatThrownBy(west::readIndex).hasMessageContaining("this cluster is a standby");
    assertThatThrownBy(() -> keepAlive(west)).hasMessageContaining("this cluster is a standby");
    try (HttpClient http = HttpClient.newHttpClient()) {
      HttpRequest ready = HttpRequest.newBuilder(URI.create(west.clientUrl() + "/readyz")).build();
      assertThat(http.send(ready, HttpResponse.BodyHandlers.ofString()).statusCode())
          .isEqualTo(200);
    }
    standby("status", west, east).succeedsWith("revision %d, standby of".formatted(revision));
  }

  private void rotatesThePassword(
      MemberProcess east, MemberProcess west, HelperProcess<ReplicatorReport> replicator)
      throws Exception {
    replicator.await(_ -> Files.exists(directory.resolve("previous-password")));
    password = "new";
    Files.writeString(directory.resolve("password"), password);
    var _ =
        east.auth()
            .userChangePassword(
                AuthUserChangePasswordRequest.newBuilder()
                    .setName("root")
                    .setPassword(password)
                    .build());
    replicator.kill();
    replicator.restart();
    var _ = logIn(east);
    long revision = east.put("rotated", "1");
    replicator.await(report -> report.getLocal().getRevision() == revision);
    var _ = logIn(west);
  }

  private void checksBeforehand(
      MemberProcess east, MemberProcess west, HelperProcess<ReplicatorReport> replicator)
      throws Exception {
    replicator.await(
        report -> report.hasTakeover() && report.getTakeover().getObstaclesCount() == 0);
    assertThat(replicator.page("/metrics")).contains("coxswain_standby_takeover_ready ");
    replicator.await(report -> report.getLocal().getSite().getRemoteSupportedLevel() >= 3);
    standby("promote", east, west, "--dry-run").succeedsWith("The standby could take over now");
    List<String> check =
        List.of(
            "standby",
            "check-bootstrap",
            "--remote-endpoints=" + east.clientUrl(),
            "--remote-credentials=" + directory);
    assertThat(new CommandRunner(directory).run(check).exitCode()).isEqualTo(3);
    List<String> silent =
        List.of("standby", "check-bootstrap", "--remote-endpoints=" + FreePorts.url());
    assertThat(new CommandRunner(directory).run(silent).exitCode()).isEqualTo(1);
  }

  private static void watchWithRequiredLeader(MemberProcess member) throws Exception {
    Metadata headers = new Metadata();
    headers.put(Metadata.Key.of("hasleader", Metadata.ASCII_STRING_MARSHALLER), "true");
    var _ =
        WatchGrpc.newBlockingV2Stub(member.lease().getChannel())
            .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers))
            .watch()
            .read();
  }

  /// The writer turns to the other cluster after each rejection. Every acknowledged write must get the next revision.
  private void switchesUnderAWriter(MemberProcess east, MemberProcess west) throws Exception {
    long first = east.readIndex() + 1;
    AtomicBoolean writing = new AtomicBoolean(true);
    FutureTask<List<Long>> writer =
        new FutureTask<>(() -> {
          List<Long> revisions = new ArrayList<>();
          for (int turn = 0; writing.get(); ) {
            try {
              revisions.add((turn % 2 == 0 ? east : west).put("counter", "" + revisions.size()));
            } catch (StatusRuntimeException rejected) {
              assertThat(rejected).hasMessageContaining("not capable");
              turn++;
            }
          }
          return revisions;
        });
    Thread.ofPlatform().start(writer);
    try {
      standby("promote", west, east).succeedsWith("This cluster is the primary.");
      west.await("to renew leases", () -> keepAlive(west) == 900);
      assertThatThrownBy(() -> keepAlive(east)).hasMessageContaining("this cluster is a standby");
      long promoted = west.readIndex();
      west.await("a write", () -> west.readIndex() > promoted);
      standby("promote", east, west).succeedsWith("This cluster is the primary.");
      east.await("to renew leases", () -> keepAlive(east) == 900);
    } finally {
      writing.set(false);
    }
    List<Long> revisions = writer.get();
    long last = first + revisions.size() - 1;
    assertThat(revisions).isEqualTo(LongStream.rangeClosed(first, last).boxed().toList());
    west.await("to follow again", () -> west.status().getHeader().getRevision() == last);
    assertThat(west.content().hash(last).getHash()).isEqualTo(east.content().hash(last).getHash());
  }

  private void failsOver(
      MemberProcess east, MemberProcess west, HelperProcess<ReplicatorReport> replicator)
      throws Exception {
    long lost = east.put("lost", "secret");
    east.kill();

    standby("promote", west, east, "--force")
        .succeedsWith("WARNING: the other cluster is not fenced");

    assertThat(west.put("after", "1")).isEqualTo(lost + 1_000_000_000);
    assertThat(west.pairs("lost", "losu")).isEmpty();
    east.start();
    replicator.restart();
    replicator.await(report ->
        report.getLocal().getState().hasPromotion()
            && !report.getLocal().getState().getPromotion().getMustFence());
    east.await("a login", () -> logIn(east));
    assertThatThrownBy(() -> east.put("a", "1")).hasMessageContaining("this cluster is fenced");
    assertThat(role(east)).isEqualTo(StandbyState.Role.FENCED);
    assertThatThrownBy(() -> watchWithRequiredLeader(east)).hasMessageContaining("no leader");
    standby("promote", east, west, "--force").failsWith("this cluster is fenced");
    standby("lost-writes", west, east, "--values").succeedsWith(lost + " put lost secret\n");

    east.kill();
    east.wipe();
    seed(east, west);
    standby("promote", east, west).succeedsWith("This cluster is the primary.");
    assertThat(east.pairs("after", "afues")).containsEntry("after", "1");
    assertThat(east.put("back", "1")).isEqualTo(lost + 1_000_000_001);
    replicator.await(report ->
        report.getLocal().getState().getRole() == StandbyState.Role.STANDBY
            && report.getLocal().getRevision() == lost + 1_000_000_001);
  }

  private ProcessCluster site(String name) {
    return new ProcessCluster(directory.resolve(name), List.of(name), List.of("--bcrypt-cost=4"));
  }

  private void seed(MemberProcess standby, MemberProcess primary) throws Exception {
    Path snapshot = directory.resolve("snapshot.db");
    try (OutputStream file = Files.newOutputStream(snapshot)) {
      Connection.saveSnapshot(primary.maintenance().getChannel(), file);
    }
    assertThat(standby.restore(snapshot, "--standby")).as(standby.log()).isZero();
    standby.start();
    standby.await("feature level 2", () -> logIn(standby) && standby.content().featureLevel() >= 2);
  }

  private void enableAuth(MemberProcess member) throws IOException {
    var _ = member.auth().roleAdd(AuthRoleAddRequest.newBuilder().setName("root").build());
    var _ =
        member
            .auth()
            .userAdd(AuthUserAddRequest.newBuilder().setName("root").setPassword("pw").build());
    var _ =
        member
            .auth()
            .userGrantRole(
                AuthUserGrantRoleRequest.newBuilder().setUser("root").setRole("root").build());
    var _ = member.auth().authEnable(AuthEnableRequest.getDefaultInstance());
    Files.writeString(directory.resolve("username"), "root");
    Files.writeString(directory.resolve("password"), "pw");
    var _ = logIn(member);
  }

  private static StandbyState.Role role(MemberProcess member) {
    return member.admin().describe(DescribeRequest.getDefaultInstance()).getRole();
  }

  private boolean logIn(MemberProcess member) {
    member.logIn("root", password);
    return true;
  }

  private static long keepAlive(MemberProcess member) {
    var call = LeaseGrpc.newBlockingV2Stub(member.lease().getChannel()).leaseKeepAlive();
    try {
      call.write(LeaseKeepAliveRequest.newBuilder().setID(LEASE).build());
      return requireNonNull(call.read()).getTTL();
    } catch (StatusException rejected) {
      throw rejected.getStatus().asRuntimeException();
    } catch (InterruptedException interrupted) {
      throw new AssertionError(interrupted);
    } finally {
      call.cancel("done", null);
    }
  }

  private HelperProcess<ReplicatorReport> replicator(MemberProcess local, MemberProcess remote)
      throws IOException {
    return new HelperProcess<>(
        directory, ReplicatorReport.getDefaultInstance(), arguments("run", local, remote));
  }

  private CommandRunner.Run standby(
      String command, MemberProcess local, MemberProcess remote, String... flags) throws Exception {
    return new CommandRunner(directory).run(arguments(command, local, remote, flags));
  }

  private List<String> arguments(
      String command, MemberProcess local, MemberProcess remote, String... flags) {
    return Stream.concat(
            Stream.of(
                "standby",
                command,
                "--endpoints=" + local.clientUrl(),
                "--remote-endpoints=" + remote.clientUrl(),
                "--credentials=" + directory),
            Stream.of(flags))
        .toList();
  }
}
