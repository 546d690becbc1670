package io.coxswain.server.node;

import java.util.Arrays;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.SimpleFormatter;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Forwards the records of `java.util.logging`, which gRPC uses, to the member's logs. The default
/// `java.util.logging` handler could block on stderr.
final class JulBridge extends Handler {
  private final SimpleFormatter formatter = new SimpleFormatter();

  /// Replaces all other handlers.
  static void install() {
    var root = java.util.logging.Logger.getLogger("");
    Arrays.stream(root.getHandlers()).forEach(root::removeHandler);
    root.addHandler(new JulBridge());
  }

  @Override
  public void publish(LogRecord event) {
    Logger log = LoggerFactory.getLogger(String.valueOf(event.getLoggerName()));
    if (event.getLevel().intValue() >= Level.SEVERE.intValue()) {
      log.error(formatter.formatMessage(event), event.getThrown());
    } else if (event.getLevel().intValue() >= Level.WARNING.intValue()) {
      log.warn(formatter.formatMessage(event), event.getThrown());
    }
  }

  @Override
  public void flush() {}

  @Override
  public void close() {}
}
