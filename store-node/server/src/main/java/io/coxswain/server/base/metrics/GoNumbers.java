package io.coxswain.server.base.metrics;

import java.math.BigDecimal;

/// Rewrites the numbers of a metrics page in etcd's format. The format matters because shell
/// scripts compare values as text, and Prometheus 2 compares bucket bounds as text.
final class GoNumbers {
  private static final String BOUND_LABEL = "le=\"";
  private static final int PLAIN_EXPONENT_MIN = -4;
  private static final int PLAIN_EXPONENT_MAX = 5;

  private GoNumbers() {}

  /// Rewrites the value and the bucket bound in one line of the text format.
  ///
  /// @param line a comment, or a sample without a timestamp in which `le` is the last label
  static String rewriteLine(String line) {
    if (line.startsWith("#")) {
      return line;
    }
    int space = line.lastIndexOf(' ');
    return rewriteBound(line.substring(0, space)) + " " + format(line.substring(space + 1));
  }

  private static String rewriteBound(String series) {
    int labels = series.indexOf('{');
    if (!series.startsWith("_bucket", labels - "_bucket".length())) {
      return series;
    }
    int from = series.lastIndexOf(BOUND_LABEL) + BOUND_LABEL.length();
    int to = series.lastIndexOf('"');
    return series.substring(0, from) + format(series.substring(from, to)) + series.substring(to);
  }

  /// Formats a number like Go's `strconv.FormatFloat(number, 'g', -1, 64)`.
  private static String format(String number) {
    if (!Character.isDigit(number.charAt(number.length() - 1))) {
      return number; // NaN or an infinity
    }
    BigDecimal value = new BigDecimal(number).stripTrailingZeros();
    int exponent = value.precision() - value.scale() - 1;
    if (exponent >= PLAIN_EXPONENT_MIN && exponent <= PLAIN_EXPONENT_MAX) {
      return value.toPlainString();
    }
    return value.scaleByPowerOfTen(-exponent).toPlainString()
        + (exponent < 0 ? "e-" : "e+")
        + (Math.abs(exponent) < 10 ? "0" : "")
        + Math.abs(exponent);
  }
}
