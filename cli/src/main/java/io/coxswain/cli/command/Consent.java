package io.coxswain.cli.command;

import io.coxswain.cli.screen.Terminal;
import java.io.IOException;
import picocli.CommandLine.Option;

/// The `--yes` flag and the confirmation prompt of destructive commands.
final class Consent {
  @Option(
      names = {"-y", "--yes"},
      description = "Skip the confirmation prompt.")
  boolean yes;

  /// Prints the warning, and prompts for confirmation unless `--yes` is set.
  ///
  /// @param confirmationWord the text that the user must type to confirm
  void require(Terminal terminal, String warning, String confirmationWord) throws IOException {
    if (yes) {
      terminal.printProgress(warning);
    } else {
      terminal.confirm(warning, confirmationWord);
    }
  }
}
