package io.coxswain.operator.controller;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.AppenderBase;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.slf4j.LoggerFactory;

/// What the operator and its libraries log while this is open.
final class HeardLog extends AppenderBase<ILoggingEvent> implements AutoCloseable {
  private final Logger logger = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
  private final BlockingQueue<ILoggingEvent> warnings = new LinkedBlockingQueue<>();

  HeardLog() {
    start();
    logger.addAppender(this);
  }

  @Override
  protected void append(ILoggingEvent event) {
    if (event.getLevel().isGreaterOrEqual(Level.WARN)) {
      event.prepareForDeferredProcessing();
      warnings.add(event);
    }
  }

  /// Warnings and errors so far, of all threads.
  List<String> warnings() {
    return warnings.stream().map(HeardLog::words).toList();
  }

  /// Leaves out the informers of earlier tests, which may log after they were closed.
  List<String> warningsOfThisThread() {
    String thread = Thread.currentThread().getName();
    return warnings.stream()
        .filter(event -> event.getThreadName().equals(thread))
        .map(HeardLog::words)
        .toList();
  }

  private static String words(ILoggingEvent event) {
    String failure =
        event.getThrowableProxy() == null
            ? ""
            : ThrowableProxyUtil.asString(event.getThrowableProxy());
    return event.getFormattedMessage() + " " + event.getKeyValuePairs() + " " + failure;
  }

  /// Waits until all of these texts were warned of, and answers how.
  List<ILoggingEvent> awaitWarnings(Collection<String> texts) throws InterruptedException {
    Set<String> missing = new TreeSet<>(texts);
    List<ILoggingEvent> heard = new ArrayList<>();
    while (!missing.isEmpty()) {
      ILoggingEvent warning = warnings.poll(2, TimeUnit.MINUTES);
      if (warning == null) {
        throw new AssertionError("the log never said: " + missing);
      }
      if (missing.removeIf(words(warning)::contains)) {
        heard.add(warning);
      }
    }
    return heard;
  }

  @Override
  public void close() {
    logger.detachAppender(this);
    stop();
  }
}
