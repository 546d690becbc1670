package io.coxswain.cli.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintWriter;

/// Copies UTF-8 to a writer in whole lines, because a network frame can end inside a character.
final class LineRelay extends OutputStream {
  private final PrintWriter target;
  private final ByteArrayOutputStream line = new ByteArrayOutputStream();

  LineRelay(PrintWriter target) {
    this.target = target;
  }

  @Override
  public synchronized void write(int one) {
    if (one == '\n') {
      target.println(line.toString(UTF_8));
      line.reset();
    } else {
      line.write(one);
    }
  }

  @Override
  public synchronized void close() {
    if (line.size() > 0) {
      write('\n');
    }
  }
}
