package io.coxswain.tools.command;

import java.time.Duration;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;

/// The main process of the pod in which the kubectl plugin executes `history` and `restore-prefix`; the image has no `sleep`.
///
/// It exits once it is alone in its container, so that the pod of a killed plugin releases its volumes.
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
