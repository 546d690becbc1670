package io.coxswain.tools.command;

import io.coxswain.tools.archive.Scratch;
import java.io.IOException;
import java.nio.file.Path;

/// Where a command gets its snapshot file from: the backups, a data directory or a primary.
interface SnapshotSource {
  /// @param words what the file holds
  /// @param revisionsBehind how much later the newest backup of the same name is, under whichever cluster ID
  record Fetched(String words, long revisionsBehind) {}

  Scratch scratch() throws IOException;

  /// @param progress told each step
  Fetched fetch(Scratch scratch, Path target, Progress progress) throws IOException;
}
