package io.coxswain.tools.command;

import io.coxswain.tools.archive.Scratch;
import java.io.IOException;
import java.nio.file.Path;

/// Where a command gets its snapshot file from: the backups, a data directory or a primary.
interface SnapshotSource {
  /// @param description describes the file's content for the user
  /// @param revisionsBehind how far the file is behind the newest backup with the same cluster name
  ///     in any other archive
  record Fetched(String description, long revisionsBehind) {}

  Scratch openScratch() throws IOException;

  /// @param progress receives a message for each step
  Fetched fetch(Scratch scratch, Path target, Progress progress) throws IOException;
}
