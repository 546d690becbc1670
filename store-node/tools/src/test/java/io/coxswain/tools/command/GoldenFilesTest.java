package io.coxswain.tools.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.harness.Release;
import io.coxswain.harness.StoreContent;
import io.coxswain.server.node.ToolSupport;
import io.coxswain.server.oracle.OneSide;
import io.coxswain.server.process.EmbeddedMember;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// Opens the files that each release wrote (`testing/golden`), and compares their content with what that release reported.
@Timeout(120)
class GoldenFilesTest {
  @TempDir Path directory;

  static List<Release> releases() throws IOException {
    return Release.all();
  }

  static Stream<Arguments> archives() throws IOException {
    return releases().stream()
        .filter(Release::hasUsersAndBackups)
        .flatMap(release ->
            Stream.of(Arguments.of(release, "plain"), Arguments.of(release, "encrypted")));
  }

  static Stream<Arguments> recoveredDirectories() throws IOException {
    return releases().stream()
        .filter(Release::hasLevelThree)
        .flatMap(release ->
            (release.hasLevelFour()
                    ? Stream.of("fenced", "diverged", "following")
                    : Stream.of("fenced", "diverged"))
                .flatMap(role ->
                    Stream.of(
                        Arguments.of(release, role, "wal"),
                        Arguments.of(release, role, "flushed"))));
  }

  @ParameterizedTest
  @MethodSource("releases")
  void everyReleaseHasGoldenFiles(Release release) {
    assertThat(release.goldenFiles())
        .as("Run testing/trials/record-golden --release %s", release)
        .isNotEmptyDirectory();
  }

  @ParameterizedTest
  @MethodSource("releases")
  void aMemberServesTheDataDirectoryAndAcceptsWrites(Release release) throws Exception {
    release.unzipGolden("data-directory.zip", memberData());

    try (EmbeddedMember member = EmbeddedMember.start(directory);
        OneSide client = new OneSide(member.clientUrl())) {
      assertServesData(client, release);
      assertThat(new StoreContent(client.channel).cluster())
          .containsExactlyElementsOf(reported(release, "cluster.txt"));
      if (release.hasLevelTwo()) {
        assertThat(new StoreContent(client.channel).coordination())
            .containsExactlyElementsOf(reported(release, "coordination.txt"));
      }
      client.ask("Put key: 'new' value: 'written'");
      assertThat(new StoreContent(client.channel).data(false))
          .anyMatch(line -> line.matches("key \"new\" .* value=\"written\""));
    }
  }

  @ParameterizedTest
  @MethodSource("recoveredDirectories")
  void aMemberKeepsItsEarlierIncarnationsAndItsRole(Release release, String role, String place)
      throws Exception {
    release.unzipGolden(role + "-" + place + ".zip", memberData());

    try (EmbeddedMember member = EmbeddedMember.start(directory);
        OneSide client = new OneSide(member.clientUrl())) {
      assertThat(new StoreContent(client.channel).coordination())
          .containsExactlyElementsOf(reported(release, role + ".txt"));
      if (release.hasLevelFour()) {
        assertThat(new StoreContent(client.channel).digest())
            .containsExactlyElementsOf(reported(release, role + "-hash.txt"));
      }
    }
  }

  @ParameterizedTest
  @MethodSource("releases")
  void theDataDirectoryCanBeExported(Release release) throws Exception {
    Path data = release.unzipGolden("data-directory.zip", directory.resolve("stopped"));

    assertExportsData(release, List.of("export", "--data-dir=" + data));
  }

  @ParameterizedTest
  @MethodSource("archives")
  void theArchiveRestoresItsSnapshotAndRaftLog(Release release, String kind) throws Exception {
    Path archive = release.unzipGolden("archive-" + kind + ".zip", directory.resolve("archive"));
    List<String> command = new ArrayList<>(List.of("backup", "export", "--storage=" + archive));
    if (kind.equals("encrypted")) {
      command.add("--encryption-key=" + release.goldenFiles().resolve("encryption.key"));
    }

    assertExportsData(release, command);
  }

  private void assertExportsData(Release release, List<String> command) throws Exception {
    Path file = directory.resolve("snapshot.db");
    String[] arguments =
        Stream.concat(command.stream(), Stream.of("--scratch=" + directory, "--out=" + file))
            .toArray(String[]::new);
    int exitCode =
        Commands.commandLine()
            .setExecutionExceptionHandler((failure, _, _) -> {
              throw new AssertionError(command + " failed", failure);
            })
            .execute(arguments);
    assertThat(exitCode).isZero();
    var _ =
        ToolSupport.restore(
            List.of("--from=" + file, "--bump-revision=0", "--data-dir=" + memberData()));

    try (EmbeddedMember member = EmbeddedMember.start(directory);
        OneSide client = new OneSide(member.clientUrl())) {
      assertServesData(client, release);
    }
  }

  private static void assertServesData(OneSide client, Release release) throws Exception {
    if (release.hasUsersAndBackups()) {
      // The password hashes are not in the report. Bob's is in the part that was not flushed.
      List.of("ann", "bob", "root").forEach(client::logIn);
    }
    assertThat(new StoreContent(client.channel).data(release.hasUsersAndBackups()))
        .containsExactlyElementsOf(reported(release, "data.txt"));
    if (release.hasLevelTwo()) {
      assertThat(new StoreContent(client.channel).tenants())
          .containsExactlyElementsOf(reported(release, "tenants.txt"));
    }
  }

  private static List<String> reported(Release release, String name) throws IOException {
    return Files.readAllLines(release.goldenFiles().resolve(name));
  }

  /// Where [EmbeddedMember] keeps its data.
  private Path memberData() {
    return directory.resolve("m1");
  }
}
