package io.coxswain.server.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.harness.Checkout;
import io.coxswain.harness.MemberProcess;
import io.coxswain.harness.ProcessCluster;
import io.coxswain.harness.Programs;
import io.coxswain.harness.RealEtcd;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A member starts in the data directory of a real etcd, and must serve what etcd served. `testing/trials/swap` does it with three.
@Timeout(600)
class EtcdSwapIT {
  /// etcd commits each of these, and rejects some only when it applies them.
  private static final List<String> MEMBERSHIP =
      List.of(
          "MemberAdd peerURLs: 'http://127.0.0.1:1' isLearner: true",
          "MemberAdd peerURLs: 'http://127.0.0.1:1'",
          "MemberAdd peerURLs: 'http://127.0.0.1:2' isLearner: true",
          "MemberRemove ID: $LEARNER",
          "MemberAdd peerURLs: 'http://127.0.0.1:3' isLearner: true",
          "MemberUpdate ID: $LEARNER peerURLs: 'http://127.0.0.1:4'",
          "MemberRemove ID: 5");

  private static final String MOVED = "[http://127.0.0.1:4]";

  private static final String SOME_KEYS_FOR_ANN =
      "RoleGrantPermission name: 'a' perm: { permType: READWRITE key: 'ka' range_end: 'ke' }";

  private static final List<String> LEASES_AND_ALARMS =
      List.of(
          "LeaseGrant ID: 100 TTL: 600",
          "Put key: 'leased' lease: 100",
          // The token has an old auth revision after this, which does not stop root's revocation.
          "RoleAdd name: 'newer'",
          "LeaseRevoke ID: 100",
          "Put key: 'rejected for its auth revision'",
          "Alarm action: ACTIVATE memberID: 77 alarm: NOSPACE");

  @TempDir Path directory;

  @Test
  void etcdsEntriesHaveEtcdsEffectWhereverItsDatabaseEnds() throws Exception {
    Path key = Files.writeString(directory.resolve("key"), "0123456789abcdef".repeat(2));
    List<String> flags =
        List.of("--bcrypt-cost=4", "--auth-token=jwt,sign-method=HS256,priv-key=" + key);
    try (ProcessCluster cluster = new ProcessCluster(directory, List.of("a"), flags);
        OneSide client = new OneSide(cluster.member("a").clientUrl())) {
      MemberProcess member = cluster.member("a");
      RandomRequests requests = new RandomRequests(43);
      startEtcd(member);
      Path first = stopAndCopyDatabase(member, "first");

      startEtcd(member);
      client.draw(requests, 150);
      ask(client, MEMBERSHIP);
      client.enableAuth();
      ask(client, List.of(SOME_KEYS_FOR_ANN));
      Path middle = stopAndCopyDatabase(member, "middle");

      startEtcd(member);
      client.channel.resetConnectBackoff();
      client.logIn("ann");
      client.draw(requests, 50);
      client.logIn("root");
      client.draw(requests, 100);
      ask(client, List.of("Put key: 'last'"));
      ask(client, LEASES_AND_ALARMS);
      List<String> expected = contentOf(member);
      // Older releases of etcd list a learner as a voter once its URL has changed. Raft does not.
      expected.replaceAll(
          line -> line.contains(MOVED) ? line.replace("learner=false", "learner=true") : line);
      assertThat(expected).anyMatch(line -> line.contains(MOVED));
      Path last = stopAndCopyDatabase(member, "last");

      Path original = Files.move(member.data(), directory.resolve("original"));
      for (Path database : List.of(first, middle, last)) {
        member.wipe();
        var _ = Programs.run("cp", "-a", original.toString(), member.data().toString());
        Files.copy(database, databaseOf(member), StandardCopyOption.REPLACE_EXISTING);
        startCoxswain(member);
        assertThat(contentOf(member)).as(database.toString()).containsExactlyElementsOf(expected);
        member.kill();
      }
    }
  }

  @Test
  void aWalDirIsConvertedAndTheKeptFilesAreTheWayBack() throws Exception {
    Path wal = directory.resolve("wal-dir");
    try (ProcessCluster cluster = new ProcessCluster(directory, List.of("a"), List.of())) {
      MemberProcess member = cluster.member("a");
      startEtcd(member, "--wal-dir=" + wal);
      var _ = member.put("by", "etcd");
      member.kill();

      member.useProgram(List.of(Checkout.launcher().toString()));
      member.start();
      assertThat(member.awaitExit()).isOne();
      assertThat(member.logTail()).contains("DATA_DIR_FOREIGN", "--wal-dir");

      member.addFlag("--wal-dir=" + wal);
      startCoxswain(member);
      var _ = member.put("later", "write");
      member.kill();
      startCoxswain(member);
      assertThat(member.pairs("a", "z")).isEqualTo(Map.of("by", "etcd", "later", "write"));
      member.await("to raise the feature level", () -> member.content().featureLevel() > 1);
      member.stop();

      member.useProgram(List.of(RealEtcd.program().toString()));
      member.start();
      assertThat(member.awaitExit()).isNotZero();
      assertThat(member.logTail()).contains("member/snap");

      var _ =
          Programs.run(
              "sh",
              "-ec",
              "cd %s; mv member swapped; mv replaced/etcd-1/member .; cd %s; mv wal swapped; mv replaced/etcd-1/*.wal ."
                  .formatted(member.data(), wal));
      startEtcd(member);
      assertThat(member.pairs("a", "z")).isEqualTo(Map.of("by", "etcd"));
      var _ = member.put("by", "etcd again");
      member.kill();

      startCoxswain(member);
      assertThat(member.pairs("a", "z")).isEqualTo(Map.of("by", "etcd again"));
    }
  }

  @Test
  void aDamagedDirectoryIsLeftToEtcd() throws Exception {
    try (ProcessCluster cluster = new ProcessCluster(directory, List.of("a"), List.of())) {
      MemberProcess member = cluster.member("a");
      startEtcd(member);
      var _ = member.put("by", "etcd");
      Path intact = stopAndCopyDatabase(member, "intact");
      Files.write(databaseOf(member), new byte[1 << 16]);

      member.useProgram(List.of(Checkout.launcher().toString()));
      member.start();
      assertThat(member.awaitExit()).isOne();
      assertThat(member.logTail()).contains("its database is damaged", "DATA_DIR_FOREIGN");

      Files.copy(intact, databaseOf(member), StandardCopyOption.REPLACE_EXISTING);
      startEtcd(member);
      assertThat(member.pairs("a", "z")).isEqualTo(Map.of("by", "etcd"));
    }
  }

  @Test
  void aDatabaseWithoutItsWalIsRestoredAsTheMessageSays() throws Exception {
    try (ProcessCluster cluster = new ProcessCluster(directory, List.of("a"), List.of())) {
      MemberProcess member = cluster.member("a");
      startEtcd(member);
      var _ = member.put("by", "etcd");
      Path database = stopAndCopyDatabase(member, "database");
      Files.move(member.data().resolve("member/wal"), directory.resolve("lost"));
      member.useProgram(List.of(Checkout.launcher().toString()));
      member.start();
      assertThat(member.awaitExit()).isOne();
      assertThat(member.logTail()).contains("restore --skip-hash-check");

      assertThat(member.restore(member.data())).isOne();
      assertThat(member.logTail())
          .contains("it is a directory", databaseOf(member) + " --skip-hash");

      member.wipe();
      assertThat(member.restore(database, "--skip-hash-check")).as(member.logTail()).isZero();
      startCoxswain(member);
      assertThat(member.pairs("a", "z")).isEqualTo(Map.of("by", "etcd"));
    }
  }

  private static void ask(OneSide client, List<String> lines) throws IOException {
    for (String line : lines) {
      var _ = client.ask(line);
    }
  }

  private static List<String> contentOf(MemberProcess member) throws InterruptedException {
    member.await(
        "to accept root's password",
        () -> {
          member.logIn("root", "pw");
          return true;
        });
    List<String> lines = new ArrayList<>(member.content().data(true));
    lines.addAll(member.content().members());
    member.alarms().forEach(alarm -> lines.add(alarm.getAlarm() + " " + alarm.getMemberID()));
    return lines;
  }

  private Path stopAndCopyDatabase(MemberProcess member, String name) throws Exception {
    member.stop();
    return Files.copy(databaseOf(member), directory.resolve(name));
  }

  private static Path databaseOf(MemberProcess member) {
    return member.data().resolve("member/snap/db");
  }

  private static void startEtcd(MemberProcess member, String... flags) throws Exception {
    start(RealEtcd.program(), member, flags);
  }

  private static void startCoxswain(MemberProcess member) throws Exception {
    start(Checkout.launcher(), member);
  }

  private static void start(Path program, MemberProcess member, String... flags) throws Exception {
    member.useProgram(List.of(program.toString()));
    member.start(flags);
    member.await("to serve", () -> member.logTail(200).contains("ready to serve client requests"));
    member.await("to accept calls", () -> isReachable(member));
  }

  /// The call needs a token once authentication is enabled, and any response will do.
  private static boolean isReachable(MemberProcess member) {
    try {
      var _ = member.readIndex();
      return true;
    } catch (StatusRuntimeException failed) {
      return failed.getStatus().getCode() != Status.Code.UNAVAILABLE;
    }
  }
}
