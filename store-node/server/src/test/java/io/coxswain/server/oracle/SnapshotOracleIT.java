package io.coxswain.server.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.harness.RealEtcd;
import io.coxswain.server.base.config.RestoreConfig;
import io.coxswain.server.node.RestoreCommand;
import io.coxswain.server.process.SavedSnapshot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// etcd and a member are asked the same, restored each from the snapshot of the other, and asked on, twice over.
@Timeout(600)
class SnapshotOracleIT {
  private static final String CHEAP = "--bcrypt-cost=4";

  @TempDir Path directory;

  @ParameterizedTest
  @CsvSource({"1,--bump-revision=0", "2,--bump-revision=100 --mark-compacted"})
  void eachGoesOnFromTheSnapshotOfTheOther(long seed, String flags) throws Exception {
    RandomRequests requests = new RandomRequests(seed);
    for (int life = 0; life < 3; life++) {
      try (Sides sides =
          new Sides(Files.createDirectories(directory.resolve("life" + life)), CHEAP)) {
        if (life == 0) {
          fill(sides);
        }
        compare(sides);
        for (int i = 0; i < 150; i++) {
          requests.ask(sides);
        }
        compare(sides);
        exchange(
            sides,
            Files.createDirectories(directory.resolve("life" + (life + 1))),
            List.of(flags.split(" ", -1)));
      }
    }
  }

  private static void fill(Sides sides) throws IOException {
    RequestLines.ask(sides, "LeaseGrant ID: 77 TTL: 600");
    RequestLines.ask(sides, "Put key: '!large' value: '$X(1400000)' lease: 77");
    // Enough leaves for two levels of branches.
    for (int i = 0; i < 150; i++) {
      RequestLines.ask(sides, "Put key: '!%d' value: '$X(3900)'".formatted(i));
    }
    for (String line : AuthOracleIT.ROOT_AND_ANN) {
      RequestLines.ask(sides, line);
    }
  }

  private static void compare(Sides sides) throws IOException {
    for (String user : List.of("ann", "root")) {
      sides.speakAs(AuthOracleIT.logIn(sides.theirs, user), AuthOracleIT.logIn(sides.ours, user));
      for (String line :
          List.of(
              "Range key: 'a'",
              "Range key: '!' range_end: '~' keys_only: true",
              "HashKV",
              "AuthStatus",
              "UserList",
              "RoleGet role: 'a'",
              "LeaseTimeToLive ID: 77 keys: true")) {
        RequestLines.ask(sides, line);
      }
    }
    assertThat(sides.differences()).isEmpty();
  }

  private static void exchange(Sides sides, Path next, List<String> flags) throws Exception {
    String ours = SavedSnapshot.of(sides.ours, next.resolve("ours.db")).toString();
    String theirs = SavedSnapshot.of(sides.theirs, next.resolve("theirs.db")).toString();
    RealEtcd.etcdutl(List.of("status", ours));
    RealEtcd.etcdutl(with(flags, "restore", ours, "--data-dir=" + next.resolve("etcd")));
    RestoreConfig config =
        RestoreConfig.read(
            with(flags, "--from", theirs, "--data-dir=" + next.resolve("m1")), Map.of(), _ -> "");
    assertThat(RestoreCommand.run(config)).contains("users 2, authentication on");
  }

  private static List<String> with(List<String> last, String... first) {
    return Stream.concat(Stream.of(first), last.stream()).toList();
  }
}
