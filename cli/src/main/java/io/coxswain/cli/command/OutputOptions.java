package io.coxswain.cli.command;

import io.coxswain.cli.screen.Terminal;
import picocli.CommandLine.Option;

/// The `--output` flag of commands that print a report.
final class OutputOptions {
  @Option(
      names = {"-o", "--output"},
      paramLabel = "FORMAT",
      description = "Output format: text, json or yaml. Default: text.")
  Terminal.Format format = Terminal.Format.TEXT;
}
