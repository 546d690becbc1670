package io.coxswain.tools.command;

import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/// Exports a point in time from the backups as an etcd snapshot file.
@Command(
    name = "export",
    description = "Export the state at a point in time as an etcd snapshot file.")
final class ExportCommand implements Callable<Integer> {
  @Mixin RecoveryOptions source = new RecoveryOptions();
  @Mixin ExportOptions target = new ExportOptions();

  @Override
  public Integer call() throws IOException {
    return target.exportFrom(source);
  }
}
