package io.coxswain.cli.screen;

import io.coxswain.api.text.SafeText;
import java.util.regex.Pattern;

/// The output settings for a terminal: colour, character set and width.
///
/// @param unicode whether charts may use block characters
public record Style(boolean colour, boolean unicode, int columns) {
  static final int COLUMNS = 110;

  private static final Pattern UNSAFE = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]");

  /// The style for files and pipes.
  public static final Style PLAIN = new Style(false, true, COLUMNS);

  /// Colours by their meaning, with their ANSI codes.
  enum Tone {
    PLAIN("0"),
    HEADING("1"),
    GOOD("32"),
    WARNING("33"),
    BAD("1;31");

    private final String code;

    Tone(String code) {
      this.code = code;
    }
  }

  /// Colours and sanitizes text. Keys, names and messages are untrusted, so each invisible
  /// character becomes one `?`, which keeps columns aligned.
  String colourize(Tone tone, String text) {
    String clean = UNSAFE.matcher(text).replaceAll("?");
    return colour && tone != Tone.PLAIN ? "\033[%sm%s\033[0m".formatted(tone.code, clean) : clean;
  }

  String wrapText(String label, String text) {
    return wrapText(label, Tone.PLAIN, text);
  }

  /// Word-wraps text to the terminal's width, and indents continuation lines by the label's length.
  String wrapText(String label, Tone tone, String text) {
    StringBuilder lines = new StringBuilder();
    String lead = label;
    String rest = SafeText.truncate(text, Terminal.MESSAGE_CHARS_MAX).replaceAll("\\R", " ");
    int width = columns - label.length();
    do {
      int end = rest.length() <= width ? rest.length() : rest.lastIndexOf(' ', width);
      if (end <= 0) {
        end = rest.indexOf(' ', width) < 0 ? rest.length() : rest.indexOf(' ', width);
      }
      lines.append(lead).append(colourize(tone, rest.substring(0, end))).append('\n');
      rest = rest.substring(end).stripLeading();
      lead = " ".repeat(label.length());
    } while (!rest.isEmpty());
    return lines.toString();
  }
}
