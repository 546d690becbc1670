package io.coxswain.operator.log;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.joran.JoranConfigurator;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.ConsoleAppender;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.slf4j.event.KeyValuePair;

class BoundedValuesTest {
  @Test
  void everyStringOfAJsonLineIsBounded() throws Exception {
    LoggerContext context = new LoggerContext();
    JoranConfigurator configurator = new JoranConfigurator();
    configurator.setContext(context);
    context.putProperty("COXSWAIN_LOG_FORMAT", "json");
    configurator.doConfigure(BoundedValues.class.getResource("/logback.xml"));
    Logger root = context.getLogger(Logger.ROOT_LOGGER_NAME);
    String text = "x".repeat(100_000);
    LoggingEvent event =
        new LoggingEvent("", root, Level.WARN, text, new IllegalStateException(text), null);
    event.setMDCPropertyMap(Map.of());
    event.addKeyValuePair(new KeyValuePair("reason", text));
    event.addKeyValuePair(new KeyValuePair("members", 3));

    var appender = (ConsoleAppender<ILoggingEvent>) root.getAppender("stdout");
    JsonNode line = new ObjectMapper().readTree(appender.getEncoder().encode(event));

    for (String key : List.of("msg", "reason", "error")) {
      assertThat(line.get(key).asText()).hasSize(BoundedValues.CHARS_MAX).endsWith("x...");
    }
    assertThat(line.get("members").intValue()).isEqualTo(3);
  }
}
