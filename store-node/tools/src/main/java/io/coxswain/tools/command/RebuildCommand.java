package io.coxswain.tools.command;

import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/// Exports a stopped member's data and restores it into a new data directory. The operator runs
/// this command.
@Command(
    name = "rebuild",
    description =
        "Create the data directory for a member of a new cluster from that of a stopped member.")
final class RebuildCommand implements Callable<Integer> {
  @Mixin DataDirectoryOptions source = new DataDirectoryOptions();
  @Mixin RestoreOptions target = new RestoreOptions();

  @Override
  public Integer call() throws IOException {
    return target.restoreFrom(source);
  }
}
