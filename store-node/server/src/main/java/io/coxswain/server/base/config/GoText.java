package io.coxswain.server.base.config;

import java.util.Optional;
import java.util.Set;

/// Parses booleans and integers like Go's `strconv`, which etcd uses for its flags.
final class GoText {
  private static final Set<String> TRUE = Set.of("1", "t", "T", "true", "TRUE", "True");
  private static final Set<String> FALSE = Set.of("0", "f", "F", "false", "FALSE", "False");
  private static final int DECIMAL = 10;
  private static final int OCTAL = 8;

  private GoText() {}

  /// Empty if the text is neither true nor false.
  static Optional<Boolean> parseBoolean(String text) {
    return TRUE.contains(text)
        ? Optional.of(true)
        : FALSE.contains(text) ? Optional.of(false) : Optional.empty();
  }

  /// Parses a decimal integer, or one with Go's prefix 0x, 0o, 0b or 0. Digits may be grouped, as
  /// in `8_000_000`.
  ///
  /// @throws NumberFormatException if the text is not an integer or needs more than 64 bits
  static long parseLong(String text) {
    boolean signed = text.startsWith("-") || text.startsWith("+");
    String digits = signed ? text.substring(1) : text;
    int base = DECIMAL;
    if (digits.length() > 1 && digits.charAt(0) == '0') {
      base =
          switch (digits.charAt(1)) {
            case 'x', 'X' -> 16;
            case 'b', 'B' -> 2;
            default -> OCTAL;
          };
      boolean letter = "xXbBoO".indexOf(digits.charAt(1)) >= 0;
      digits = digits.substring(letter ? 2 : 1);
      // An underscore may follow the prefix.
      digits = digits.startsWith("_") ? digits.substring(1) : digits;
    }
    if (digits.startsWith("_")
        || digits.endsWith("_")
        || digits.contains("__")
        || digits.startsWith("-")
        || digits.startsWith("+")) {
      throw new NumberFormatException(text);
    }
    return Long.parseLong((text.startsWith("-") ? "-" : "") + digits.replace("_", ""), base);
  }
}
