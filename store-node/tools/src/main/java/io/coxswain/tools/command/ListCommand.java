package io.coxswain.tools.command;

import io.coxswain.api.backup.Manifest;
import io.coxswain.tools.archive.Archive;
import io.coxswain.tools.archive.Scratch;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/// Shows what there is to restore.
@Command(name = "list", description = "List the backups of all clusters in a storage location.")
final class ListCommand implements Callable<Integer> {
  private static final String ROW = "%-16s  %-20s  %12s  %12s  %-12s  %s%n";

  @Mixin StorageOptions storage = new StorageOptions();

  @Override
  public Integer call() throws IOException {
    try (Scratch scratch = storage.scratch.open()) {
      List<Archive> archives = Archive.all(storage.store(), storage.codec(), scratch);
      System.out.printf(ROW, "CLUSTER", "BACKUP", "REVISION", "BYTES", "KEY", "NAME");
      for (Archive archive : archives) {
        for (Manifest backup : archive.backups()) {
          System.out.printf(
              ROW,
              archive.clusterId(),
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
