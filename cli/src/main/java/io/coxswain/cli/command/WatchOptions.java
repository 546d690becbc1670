package io.coxswain.cli.command;

import io.coxswain.cli.cluster.ErrorMessages;
import io.coxswain.cli.screen.Terminal;
import java.time.Duration;
import java.util.function.Supplier;
import picocli.CommandLine.Option;

/// The `--watch` flag and the loop that refreshes a report.
final class WatchOptions {
  private static final Duration REDRAW = Duration.ofSeconds(2);

  @Option(
      names = {"-w", "--watch"},
      description = "Refresh every two seconds until you press Ctrl-C.")
  boolean enabled;

  /// @param screen the report as text
  /// @param at when the report was made
  record Frame(Object report, String screen, String at) {}

  /// Shows one frame, or with `--watch` one every two seconds until the output is closed. Only a
  /// failure of the first frame ends the command.
  void show(Terminal terminal, Terminal.Format format, Supplier<Frame> frames)
      throws InterruptedException {
    showFrame(terminal, format, frames.get());
    while (enabled && !terminal.out().checkError()) {
      Thread.sleep(REDRAW);
      try {
        showFrame(terminal, format, frames.get());
      } catch (RuntimeException failed) {
        showFailure(terminal, format, failed);
      }
    }
  }

  private void showFrame(Terminal terminal, Terminal.Format format, Frame frame) {
    if (enabled && format == Terminal.Format.TEXT) {
      terminal.redraw(frame.screen() + "\n" + frame.at() + "; press Ctrl-C to exit.\n");
    } else {
      terminal.show(format, frame.report(), frame.screen());
    }
  }

  /// Replaces the screen with the error, so that stale output does not look current.
  private static void showFailure(
      Terminal terminal, Terminal.Format format, RuntimeException failure) {
    String text = "error: " + ErrorMessages.of(failure);
    if (format == Terminal.Format.TEXT) {
      terminal.redraw(text + "\nRetrying; press Ctrl-C to exit.\n");
    } else {
      terminal.printProgress(text);
    }
  }
}
