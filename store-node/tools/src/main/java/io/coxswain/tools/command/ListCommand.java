package io.coxswain.tools.command;

import io.coxswain.api.backup.Manifest;
import io.coxswain.tools.archive.Archive;
import io.coxswain.tools.archive.Archives;
import io.coxswain.tools.archive.Scratch;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/// Lists the backups in a storage location.
@Command(name = "list", description = "List the backups of all clusters in a storage location.")
final class ListCommand implements Callable<Integer> {
  private static final String ROW = "%-18s  %-20s  %12s  %12s  %-12s  %s%n";

  @Mixin StorageOptions storage = new StorageOptions();

  @Override
  public Integer call() throws IOException {
    try (Scratch scratch = storage.scratch.open()) {
      List<Archive> archives =
          new Archives(storage.openStore(), storage.codec(), scratch).listWithBackups();
      System.out.printf(ROW, "CLUSTER", "BACKUP", "REVISION", "BYTES", "KEY", "NAME");
      for (Archive archive : archives) {
        for (Manifest backup : archive.backups()) {
          System.out.printf(
              ROW,
              Archives.nameOf(archive, archives),
              backup.getId(),
              backup.getRevision(),
              backup.getStoredBytes(),
              backup.getKeyId().isEmpty() ? "-" : backup.getKeyId(),
              backup.getClusterName());
        }
      }
    }
    return 0;
  }
}
