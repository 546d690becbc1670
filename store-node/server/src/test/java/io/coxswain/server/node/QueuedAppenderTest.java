package io.coxswain.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.LoggerContext;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class QueuedAppenderTest {
  @Test
  @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void aBlockedOutputBlocksNoCallerAndLosesNoError() {
    CompletableFuture<Void> disk = new CompletableFuture<>();
    List<String> written = new CopyOnWriteArrayList<>();
    QueuedAppender appender =
        new QueuedAppender(
            new JsonLogLayout(),
            line -> {
              disk.join();
              written.add(line);
            });
    appender.start();
    var log = new LoggerContext().getLogger("io.coxswain.test");
    log.addAppender(appender);

    int records = 2 * QueuedAppender.QUEUE_CHARS_MAX / 10_000;
    IntStream.range(0, records).forEach(_ -> log.warn("x".repeat(10_000)));
    log.error("fatal");
    assertThat(appender.flush()).isNotDone();
    disk.complete(null);
    appender.flush().join();

    assertThat(written).hasSizeLessThan(records).anyMatch(line -> line.contains("dropped"));
    assertThat(written.getLast()).contains("fatal");
  }
}
