package io.coxswain.tools.command;

import io.coxswain.server.node.ToolSupport;
import io.coxswain.tools.archive.Scratch;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// The flags that select a stopped member's data directory and the last entry to export.
final class DataDirectoryOptions implements SnapshotSource {
  @Mixin ScratchOptions scratch = new ScratchOptions();

  @Option(
      names = "--data-dir",
      required = true,
      description = "Data directory of a stopped member. It is only read.")
  Path dataDir = Path.of("");

  @Option(names = "--wal-dir", description = "The member's --wal-dir, if it has one.")
  @Nullable Path walDir;

  @Option(
      names = "--before-index",
      description =
          "Leave out this Raft log entry and all later ones. Default: apply the whole WAL.")
  @Nullable Long beforeIndex;

  @Option(
      names = "--term",
      description =
          "Term of the entry at --before-index. The command then fails unless this member's WAL"
              + " agrees with the cluster's up to that entry.")
  @Nullable Long term;

  @Override
  public Scratch openScratch() throws IOException {
    return scratch.open();
  }

  @Override
  public Fetched fetch(Scratch space, Path file, Progress progress) throws IOException {
    if (beforeIndex == null ? term != null : beforeIndex < 1) {
      throw new IOException("--before-index must be the index in the member's error, 1 or higher");
    }
    progress.report("reading " + dataDir);
    try (Scratch copy = space.createChild();
        OutputStream out = new BufferedOutputStream(Files.newOutputStream(file))) {
      String description =
          ToolSupport.exportDataDirectory(
              dataDir,
              Optional.ofNullable(walDir),
              toOptionalLong(beforeIndex),
              toOptionalLong(term),
              copy.directory().toAbsolutePath(),
              out);
      return new Fetched(description, 0);
    }
  }

  private static OptionalLong toOptionalLong(@Nullable Long value) {
    return value == null ? OptionalLong.empty() : OptionalLong.of(value);
  }
}
