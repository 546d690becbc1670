package io.coxswain.trials.versions;

import io.coxswain.harness.Checkout;
import io.coxswain.harness.Release;
import io.coxswain.harness.StoreProcess;
import io.coxswain.trials.TrialFailed;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/// One version of `coxswain-store`.
///
/// @param name for messages
public record Build(String name, Path launcher) {
  public static Build of(Release release) throws IOException, InterruptedException {
    return new Build(release.version(), release.launcher());
  }

  public static Build ofCheckout() {
    return new Build("main", Checkout.launcher());
  }

  /// Starts a process with this build, which its later runs also use.
  ///
  /// @param flags for this run only
  public void start(StoreProcess process, String... flags) throws IOException {
    process.useProgram(List.of(launcher.toString()));
    process.start(flags);
  }

  /// Runs a command to its end.
  ///
  /// @throws TrialFailed with its output, if it fails
  public void run(Path log, List<String> arguments) throws IOException, InterruptedException {
    try (StoreProcess command = new StoreProcess(arguments.getFirst(), log, arguments)) {
      start(command);
      if (command.awaitExit() != 0) {
        throw new TrialFailed(
            "`%s` of %s failed:%n%s"
                .formatted(String.join(" ", arguments), name, command.logTail()));
      }
    }
  }

  @Override
  public String toString() {
    return name;
  }
}
