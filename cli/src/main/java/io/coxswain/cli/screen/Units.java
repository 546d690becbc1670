package io.coxswain.cli.screen;

import io.coxswain.operator.assess.ByteSize;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;

/// Formats numbers, sizes and durations in a short, human-readable form.
public final class Units {
  private Units() {}

  static String formatNumber(double value) {
    return String.format(Locale.ROOT, value == 0 || value >= 10 ? "%.0f" : "%.1f", value);
  }

  static String formatMillis(double value) {
    boolean tiny = value > 0 && value < 0.095;
    return (tiny ? String.format(Locale.ROOT, "%.2f", value) : formatNumber(value)) + " ms";
  }

  public static String formatBytes(double value) {
    return ByteSize.format(Math.round(value)).replace(" bytes", "");
  }

  /// Formats a duration like kubectl's ages: `45s`, `12m`, `30h`, `9d`.
  static String formatDuration(Duration duration) {
    long seconds = Math.max(0, duration.toSeconds());
    if (seconds < 120) {
      return seconds + "s";
    }
    if (duration.toMinutes() < 120) {
      return duration.toMinutes() + "m";
    }
    return duration.toHours() < 48 ? duration.toHours() + "h" : duration.toDays() + "d";
  }

  /// Formats the duration between two RFC 3339 times.
  static String formatDuration(String from, String to) {
    return formatDuration(Duration.between(Instant.parse(from), Instant.parse(to)));
  }
}
