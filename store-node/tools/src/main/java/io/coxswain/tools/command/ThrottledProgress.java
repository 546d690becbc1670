package io.coxswain.tools.command;

import java.io.PrintWriter;
import java.time.Duration;
import java.util.function.Consumer;

/// Prints the current step at most every ten seconds, so a short command prints none.
final class ThrottledProgress implements Consumer<String> {
  private static final Duration INTERVAL = Duration.ofSeconds(10);

  private final PrintWriter err;
  private long printedNanos = System.nanoTime();

  ThrottledProgress(PrintWriter err) {
    this.err = err;
  }

  @Override
  public void accept(String step) {
    if (System.nanoTime() - printedNanos >= INTERVAL.toNanos()) {
      printedNanos = System.nanoTime();
      err.println(step);
    }
  }
}
