package io.coxswain.operator.log;

import com.fasterxml.jackson.core.JsonStreamContext;
import io.coxswain.api.text.SafeText;
import net.logstash.logback.mask.ValueMasker;
import org.jspecify.annotations.Nullable;

/// Truncates the strings of the JSON log, which can hold text from the store's clients.
public final class BoundedValues implements ValueMasker {
  /// The maximum length of a string, which is enough for a stack trace with its causes.
  static final int CHARS_MAX = 16_384;

  /// Returns the truncated string, or null to leave the value unchanged.
  @Override
  public @Nullable Object mask(JsonStreamContext context, Object value) {
    return value instanceof String text && text.length() > CHARS_MAX
        ? SafeText.truncate(text, CHARS_MAX)
        : null;
  }
}
