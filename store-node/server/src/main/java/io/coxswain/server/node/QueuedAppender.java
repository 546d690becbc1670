package io.coxswain.server.node;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.Layout;
import ch.qos.logback.core.UnsynchronizedAppenderBase;
import io.coxswain.server.base.platform.BackgroundThreads;
import io.coxswain.server.base.platform.SystemClock;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/// Writes the records of one log output on a thread of its own, so that a hung disk or a full pipe blocks no lane or event loop.
/// It drops records while its queue is full, and reports their number afterwards.
final class QueuedAppender extends UnsynchronizedAppenderBase<ILoggingEvent> {
  /// The queue's capacity. Errors may fill it to twice this size, so that a fatal error is not
  /// dropped.
  static final int QUEUE_CHARS_MAX = 1 << 20;

  private final Layout<ILoggingEvent> layout;
  private final Consumer<String> output;
  private final Executor writer = BackgroundThreads.newPlatformThreadExecutor("log");
  private final AtomicLong queuedChars = new AtomicLong();
  private final AtomicLong dropped = new AtomicLong();

  /// @param output writes one formatted record, and may block
  QueuedAppender(Layout<ILoggingEvent> layout, Consumer<String> output) {
    this.layout = layout;
    this.output = output;
  }

  /// Formats the event and queues the line. Formatting runs on the caller's thread, because the
  /// event's arguments may change later.
  @Override
  protected void append(ILoggingEvent event) {
    long limit =
        event.getLevel().isGreaterOrEqual(Level.ERROR) ? 2L * QUEUE_CHARS_MAX : QUEUE_CHARS_MAX;
    if (queuedChars.get() >= limit) {
      dropped.incrementAndGet();
      return;
    }
    String line = layout.doLayout(event);
    queuedChars.addAndGet(line.length());
    writer.execute(() -> write(line));
  }

  /// Completes when the records so far are written.
  CompletableFuture<Void> flush() {
    return CompletableFuture.runAsync(() -> {}, writer);
  }

  private void write(String line) {
    long lost = dropped.getAndSet(0);
    if (lost > 0) {
      LoggingEvent notice = new LoggingEvent();
      notice.setLevel(Level.WARN);
      notice.setLoggerName(QueuedAppender.class.getName());
      notice.setTimeStamp(new SystemClock().wallMillis());
      notice.setMessage(
          "dropped %d log records because this log output was blocked".formatted(lost));
      output.accept(layout.doLayout(notice));
    }
    output.accept(line);
    queuedChars.addAndGet(-line.length());
  }
}
