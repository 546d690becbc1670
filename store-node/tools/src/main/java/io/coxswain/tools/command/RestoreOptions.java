package io.coxswain.tools.command;

import io.coxswain.api.backup.AgentReport;
import io.coxswain.client.Failures;
import io.coxswain.server.node.ToolSupport;
import io.coxswain.tools.archive.Scratch;
import io.coxswain.tools.process.StatusServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Restores a snapshot into a data directory, and reports the progress and the result.
final class RestoreOptions {
  @Option(
      names = "--bump-revision",
      description =
          "Add this number to the revision and mark the history as compacted. 0 keeps the revision"
              + " and the history. Default: ${DEFAULT-VALUE}.")
  long bump = ToolSupport.DEFAULT_BUMP;

  @Option(
      names = "--port",
      description = "HTTP port for /status, which reports the progress. Default: none.")
  @Nullable Integer port;

  @Mixin ListenAddress listen = new ListenAddress();

  @Option(
      names = "--result-file",
      description = "File to which the result or the error is written.")
  @Nullable Path result;

  @Parameters(
      description = "Flags for coxswain-store restore, such as --data-dir. Put them after --.")
  List<String> flags = new ArrayList<>();

  /// Restores the snapshot and returns the command's exit code.
  int restoreFrom(SnapshotSource source) throws IOException {
    return restoreFrom(source, new RunningUsersOptions());
  }

  int restoreFrom(SnapshotSource source, RunningUsersOptions users) throws IOException {
    Progress progress = new Progress();
    try (Scratch scratch = source.openScratch();
        StatusServer _ =
            port == null
                ? null
                : new StatusServer(
                    listen.withPort(port),
                    () -> AgentReport.newBuilder().setProgress(progress.current()))) {
      Path file = scratch.file("snapshot");
      users.validate(restoreArguments(file, 0));
      // Check the free space during the fetch, because the scratch directory may share its file
      // system with a member that is serving.
      SnapshotSource.Fetched fetched =
          SupervisedTask.run(
              () -> source.fetch(scratch, file, progress),
              ToolSupport.stagingSpaceCheck(restoreArguments(file, 0)));
      List<String> arguments = restoreArguments(file, fetched.revisionsBehind());
      progress.report("writing the data directory");
      String message = "From %s.\n%s".formatted(fetched.description(), users.restore(arguments));
      System.out.print(message);
      writeResult(message);
      return 0;
    } catch (IOException | RuntimeException failed) {
      writeResult(Failures.describe(failed));
      throw failed;
    }
  }

  private List<String> restoreArguments(Path file, long revisionsBehind) {
    // Add `revisionsBehind` to the bump, because clients may have seen the higher revisions of a
    // cluster that was restored earlier.
    long total = bump == 0 ? 0 : bump + revisionsBehind;
    List<String> arguments = new ArrayList<>(List.of("--from=" + file, "--bump-revision=" + total));
    arguments.addAll(flags);
    return arguments;
  }

  private void writeResult(String message) throws IOException {
    if (result != null) {
      Files.writeString(result, message);
    }
  }
}
