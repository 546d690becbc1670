package io.coxswain.tools.command;

import java.time.Duration;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;

/// The main process of the pod in which the kubectl plugin executes `history` and `restore-prefix`.
/// It exists because the image has no `sleep` binary.
///
/// It exits once no other process runs in its container, so that the pod releases its volumes even
/// if the plugin was killed.
@Command(name = "idle", hidden = true, description = "Wait until no other process is running.")
final class IdleCommand implements Callable<Integer> {
  private static final Duration CHECK_INTERVAL = Duration.ofMinutes(5);

  @Override
  public Integer call() throws InterruptedException {
    do {
      Thread.sleep(CHECK_INTERVAL);
    } while (ProcessHandle.allProcesses().count() > 1);
    return 0;
  }
}
