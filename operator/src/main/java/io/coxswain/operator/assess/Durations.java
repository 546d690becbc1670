package io.coxswain.operator.assess;

import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Parses durations in the CRD's format, such as `1h30m` or `0`.
public final class Durations {
  private Durations() {}

  /// @param text the value from the spec; null or empty if it is not set
  /// @param defaultValue the result if it is not set
  public static Duration of(@Nullable String text, Duration defaultValue) {
    return Optional.ofNullable(text)
        .filter(given -> !given.isEmpty())
        .map(Durations::parse)
        .orElse(defaultValue);
  }

  /// The format is ISO 8601 without the `PT` prefix.
  private static Duration parse(String text) {
    return text.equals("0") ? Duration.ZERO : Duration.parse("PT" + text.toUpperCase(Locale.ROOT));
  }
}
