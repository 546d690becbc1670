package io.coxswain.tools.command;

import io.coxswain.client.Failures;
import io.coxswain.tools.archive.Scratch;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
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

  /// Opens a scratch directory that a shutdown hook deletes, so that Ctrl-C leaves no decrypted
  /// data behind.
  Scratch openUntilExit() throws IOException {
    Scratch opened = open();
    Runtime.getRuntime()
        .addShutdownHook(
            new Thread(() -> {
              try {
                // Rename the directory first, so that the running command cannot add files during
                // the deletion.
                if (Files.exists(opened.directory())) {
                  new Scratch(
                          Files.move(opened.directory(), Path.of(opened.directory() + "-closed")))
                      .close();
                }
              } catch (IOException | UncheckedIOException failed) {
                System.err.printf(
                    "the temporary files in %s could not be removed: %s%n",
                    scratch, Failures.describe(failed));
              }
            }));
    return opened;
  }

  Scratch open() throws IOException {
    if (ownScratch) {
      Scratch.removeAllIn(scratch);
    }
    return Scratch.createIn(scratch);
  }
}
