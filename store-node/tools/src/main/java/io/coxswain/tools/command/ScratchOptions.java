package io.coxswain.tools.command;

import io.coxswain.tools.archive.Scratch;
import java.io.IOException;
import java.nio.file.Path;
import picocli.CommandLine.Option;

/// The flags that say where temporary files go.
final class ScratchOptions {
  @Option(
      names = "--scratch",
      description =
          "Directory for temporary files, with free space for three times the data. Default:"
              + " ${DEFAULT-VALUE}.")
  Path scratch = Path.of(System.getProperty("java.io.tmpdir"));

  @Option(
      names = "--own-scratch",
      description =
          "Delete the temporary files that earlier runs left in --scratch. Use it only if no other"
              + " command shares that directory.")
  boolean ownScratch;

  Scratch open() throws IOException {
    if (ownScratch) {
      Scratch.removeAllIn(scratch);
    }
    return Scratch.in(scratch);
  }
}
