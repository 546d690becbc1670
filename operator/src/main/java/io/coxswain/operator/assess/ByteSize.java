package io.coxswain.operator.assess;

import io.coxswain.operator.view.Quantities;
import java.math.BigDecimal;
import java.math.RoundingMode;

/// Kubernetes quantities of bytes.
public final class ByteSize {
  private static final BigDecimal MAX = BigDecimal.valueOf(Long.MAX_VALUE);

  private ByteSize() {}

  /// Formats a size for messages, such as `410Mi` or `1.2Gi`.
  public static String format(long bytes) {
    if (bytes < 0) {
      return "-" + format(-bytes);
    }
    int power = (Long.SIZE - 1 - Long.numberOfLeadingZeros(bytes | 1)) / 10;
    if (power == 0) {
      return bytes + " bytes";
    }
    double count = (double) bytes / (1L << (10 * power));
    return (count < 10 ? "%.1f%si" : "%.0f%si")
        .formatted(count, "KMGTPE".charAt(power - 1))
        .replace(".0", "");
  }

  /// Parses a quantity into bytes, rounded up and capped at [Long#MAX_VALUE].
  public static long parse(String size) {
    return Quantities.parseAmount(size)
        .orElseThrow(() -> new IllegalArgumentException("invalid byte size: '" + size + "'"))
        .setScale(0, RoundingMode.CEILING)
        .min(MAX)
        .longValue();
  }
}
