package io.coxswain.api.text;

import com.google.protobuf.ByteString;
import com.google.protobuf.TextFormat;
import java.util.HexFormat;
import java.util.function.IntPredicate;

/// Escapes control characters and other invisible characters, and truncates long text.
///
/// Strings get JSON's escapes, so an escaped JSON document keeps its meaning.
public final class SafeText {
  private static final int KEY_CHARS_MAX = 1024;
  private static final String ELLIPSIS = "...";

  private SafeText() {}

  /// The text as one line of at most `charsMax` characters.
  public static String line(String text, int charsMax) {
    return truncate(escape(truncate(text, charsMax), SafeText::isUnsafe), charsMax);
  }

  /// Escapes the text without truncating it, and keeps its line feeds and tabs.
  public static String document(String text) {
    return escape(text, point -> point != '\n' && point != '\t' && isUnsafe(point));
  }

  /// A key as one line of at most 1024 characters. A key that is not printable UTF-8 gets C's escapes, which show its bytes.
  public static String key(ByteString key) {
    String text = key.toStringUtf8();
    boolean printable = key.isValidUtf8() && text.codePoints().noneMatch(SafeText::isUnsafe);
    return truncate(printable ? text : TextFormat.escapeBytes(key), KEY_CHARS_MAX);
  }

  /// The text if it has at most `charsMax` characters, or else its start and three dots. Nothing is escaped.
  public static String truncate(String text, int charsMax) {
    if (text.length() <= charsMax) {
      return text;
    }
    int end = Math.max(0, charsMax - ELLIPSIS.length());
    boolean splitsPair = end > 0 && Character.isHighSurrogate(text.charAt(end - 1));
    return text.substring(0, splitsPair ? end - 1 : end) + ELLIPSIS;
  }

  /// Whether a code point can break a line, control a terminal, or hide or reorder text.
  public static boolean isUnsafe(int codePoint) {
    return switch (Character.getType(codePoint)) {
      case Character.CONTROL,
          Character.FORMAT,
          Character.SURROGATE,
          Character.LINE_SEPARATOR,
          Character.PARAGRAPH_SEPARATOR ->
          true;
      default -> false;
    };
  }

  private static String escape(String text, IntPredicate unsafe) {
    StringBuilder escaped = new StringBuilder(text.length());
    int at = 0;
    while (at < text.length()) {
      int point = text.codePointAt(at);
      at += Character.charCount(point);
      if (!unsafe.test(point)) {
        escaped.appendCodePoint(point);
      } else if (point == '\n') {
        escaped.append("\\n");
      } else {
        for (char unit : Character.toChars(point)) {
          escaped.append("\\u").append(HexFormat.of().toHexDigits(unit));
        }
      }
    }
    return escaped.toString();
  }
}
