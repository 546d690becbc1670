package io.coxswain.operator.log;

import ch.qos.logback.classic.pattern.ClassicConverter;
import ch.qos.logback.classic.spi.ILoggingEvent;
import java.util.Locale;

/// Writes the log level in lower case, as in the JSON logs of the store and etcd.
public final class LowerCaseLevel extends ClassicConverter {
  @Override
  public String convert(ILoggingEvent event) {
    return event.getLevel().toString().toLowerCase(Locale.ROOT);
  }
}
