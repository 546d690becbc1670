package io.coxswain.tools.command;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;

/// Parses the times of `history` and `restore-prefix`.
final class TimeArguments {
  private TimeArguments() {}

  /// Parses an RFC 3339 time.
  static Instant parseTime(String flag, String text) throws IOException {
    return parse(flag, text, "");
  }

  /// Parses an RFC 3339 time, or an age such as `90m` that counts back from the current time.
  static Instant parseTimeOrAge(String flag, String text) throws IOException {
    return text.matches("\\d{1,6}[smhd]")
        ? Instant.now()
            .truncatedTo(ChronoUnit.SECONDS)
            .minus(Duration.parse((text.endsWith("d") ? "P" : "PT") + text))
        : parse(flag, text, ", or an age such as 90m, 36h or 14d");
  }

  static void requirePast(Instant time) throws IOException {
    if (time.isAfter(Instant.now())) {
      throw new IOException(time + " is in the future; check the time zone");
    }
  }

  private static Instant parse(String flag, String text, String alternative) throws IOException {
    try {
      return OffsetDateTime.parse(text).toInstant();
    } catch (DateTimeParseException malformed) {
      throw new IOException(
          "%s must be a time with a time zone, such as 2026-12-25T04:00:00Z%s"
              .formatted(flag, alternative),
          malformed);
    }
  }
}
