package io.coxswain.tools.command;

import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/// Restores a point in time from the backups into a new data directory. The operator runs this
/// command.
@Command(
    name = "restore",
    description = "Create the data directory for a member of a new cluster from a backup.")
final class RestoreBackupCommand implements Callable<Integer> {
  @Mixin RecoveryOptions source = new RecoveryOptions();
  @Mixin RestoreOptions target = new RestoreOptions();
  @Mixin RunningUsersOptions users = new RunningUsersOptions();

  @Override
  public Integer call() throws IOException {
    return target.restoreFrom(source, users);
  }
}
