package io.coxswain.api.text;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import java.nio.charset.Charset;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Converts between clients' bytes and text that is safe in a terminal. The only escape is `\xNN`,
/// so a printed key can be passed back as an argument.
public final class KeyText {
  private static final Pattern ESCAPE = Pattern.compile("\\\\x(\\p{XDigit}{2})");
  private static final HexFormat ESCAPED = HexFormat.of().withPrefix("\\x");
  private static final int NAME_BYTES_MAX = 1024;
  private static final int REPLACEMENT_CHARACTER = 0xfffd;

  private KeyText() {}

  public static ByteString parse(String text) {
    if (text.indexOf(REPLACEMENT_CHARACTER) >= 0) {
      throw new IllegalArgumentException(
          "the key has bytes that this locale cannot decode; write them as \\xNN");
    }
    ByteString bytes = ByteString.EMPTY;
    Matcher escape = ESCAPE.matcher(text);
    int from = 0;
    while (escape.find()) {
      bytes =
          bytes
              .concat(ByteString.copyFromUtf8(text.substring(from, escape.start())))
              .concat(ByteString.fromHex(escape.group(1)));
      from = escape.end();
    }
    return bytes.concat(ByteString.copyFromUtf8(text.substring(from)));
  }

  /// Formats a key or user name for display, and truncates a long one. Spaces are escaped, so that
  /// the name cannot look like several columns.
  public static String formatName(ByteString bytes) {
    return bytes.size() > NAME_BYTES_MAX
        ? "%s...(%d-bytes)".formatted(formatName(bytes.substring(0, NAME_BYTES_MAX)), bytes.size())
        : formatValue(bytes).replace(" ", "\\x20");
  }

  /// Formats a value for display. Printable characters are kept and all others are escaped. If the
  /// value is not valid UTF-8, all non-ASCII bytes are escaped too.
  public static String formatValue(ByteString bytes) {
    boolean unicode = bytes.isValidUtf8();
    Charset charset = unicode ? UTF_8 : ISO_8859_1;
    StringBuilder text = new StringBuilder();
    bytes
        .toString(charset)
        .codePoints()
        .forEach(point -> {
          if ((unicode || point <= '~') && point != '\\' && !SafeText.isUnsafe(point)) {
            text.appendCodePoint(point);
          } else {
            text.append(ESCAPED.formatHex(Character.toString(point).getBytes(charset)));
          }
        });
    return text.toString();
  }
}
