package io.coxswain.rules.prose;

import java.util.Arrays;
import java.util.regex.Pattern;

/// Finds the comments and string literals of a Java source file.
final class JavaText {
  private static final String TEXT_BLOCK = "\"\"\"";
  private static final Pattern CONCATENATION = Pattern.compile("\"\\s*\\+\\s*\"");

  private JavaText() {}

  /// Hides everything but line comments and the literals that contain a space. Other literals are
  /// names, such as log keys.
  /// Concatenated literals read as one, because the formatter splits long messages.
  static String sentences(String source) {
    char[] text = new char[source.length()];
    Arrays.fill(text, TextKind.HIDDEN);
    int previousEnd = 0;
    int at = 0;
    while (at < source.length()) {
      char c = source.charAt(at);
      if (source.startsWith("//", at)) {
        int end = after(source, "\n", at);
        source
            .substring(at, end)
            .replace("///", "   ")
            .replace("//", "  ")
            .getChars(0, end - at, text, at);
        // The indentation of the next line must not split a phrase.
        for (at = end; source.startsWith(" ", at); at++) {
          text[at] = ' ';
        }
      } else if (source.startsWith("/*", at)) {
        at = after(source, "*/", at + 2);
      } else if (c == '\'') {
        at = closingQuote(source, "'", at + 1) + 1;
      } else if (c == '"') {
        String quote = source.startsWith(TEXT_BLOCK, at) ? TEXT_BLOCK : "\"";
        int start = at + quote.length();
        int end = closingQuote(source, quote, start);
        if (CONCATENATION.matcher(source).region(previousEnd, start).matches()) {
          Arrays.fill(text, previousEnd, start, ' ');
        }
        String literal = source.substring(start, end);
        if (literal.contains(" ")) {
          literal.replace("\\n", "  ").replace("%n", "  ").getChars(0, end - start, text, start);
        }
        previousEnd = end;
        at = end + quote.length();
      } else {
        at++;
      }
    }
    return new String(text);
  }

  private static int after(String source, String end, int from) {
    int found = source.indexOf(end, from);
    return found < 0 ? source.length() : found + end.length();
  }

  private static int closingQuote(String source, String quote, int from) {
    int at = from;
    while (at < source.length() && !source.startsWith(quote, at)) {
      at += source.charAt(at) == '\\' ? 2 : 1;
    }
    return Math.min(at, source.length());
  }
}
