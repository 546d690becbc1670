package io.coxswain.tools.command;

import io.coxswain.tools.archive.Scratch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import picocli.CommandLine.Option;

/// Writes a snapshot to the file given by `--out`.
final class ExportOptions {
  @Option(
      names = "--out",
      required = true,
      description = "Snapshot file to write. It must not exist.")
  Path out = Path.of("");

  /// Exports the snapshot and returns the command's exit code.
  int exportFrom(SnapshotSource source) throws IOException {
    if (Files.exists(out)) {
      return Commands.fail(out + " already exists; remove it or choose another --out");
    }
    try (Scratch scratch = source.openScratch()) {
      Path file = scratch.file("snapshot");
      String description = source.fetch(scratch, file, new Progress()).description();
      Files.move(
          Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------")), out);
      System.out.println(out + " contains " + description);
    }
    return 0;
  }
}
