package io.coxswain.tools.command;

import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/// Exports the data of a member that cannot start.
@Command(
    name = "export",
    description = "Export the data of a stopped member as an etcd snapshot file.")
final class ExportDataDirectoryCommand implements Callable<Integer> {
  @Mixin DataDirectoryOptions source = new DataDirectoryOptions();
  @Mixin ExportOptions target = new ExportOptions();

  @Override
  public Integer call() throws IOException {
    return target.exportFrom(source);
  }
}
