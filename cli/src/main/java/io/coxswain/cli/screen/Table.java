package io.coxswain.cli.screen;

import io.coxswain.api.text.SafeText;
import io.coxswain.cli.screen.Style.Tone;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/// A text table in the style of kubectl. A column whose cells are all empty is omitted.
final class Table {
  /// Cells are truncated to this length, because one long cell would pad every row.
  private static final int CELL_CHARS_MAX = 1024;

  private final List<Row> rows = new ArrayList<>();
  private final List<String> hidden = new ArrayList<>();

  private record Row(Tone tone, List<String> cells) {}

  Table(List<String> headings) {
    rows.add(new Row(Tone.HEADING, headings));
  }

  /// Adds a row, which must have one cell per heading.
  void add(Tone tone, List<String> cells) {
    rows.add(
        new Row(
            tone, cells.stream().map(cell -> SafeText.truncate(cell, CELL_CHARS_MAX)).toList()));
  }

  /// Renders the table, and hides optional columns until it fits the terminal.
  ///
  /// @param optionalColumns the headings of the optional columns, least important first
  String renderToFit(Style style, List<String> optionalColumns) {
    for (String heading : optionalColumns) {
      if (IntStream.range(0, headings().size())
                  .map(this::width)
                  .filter(width -> width > 0)
                  .map(width -> width + 2)
                  .sum()
              - 2
          > style.columns()) {
        hidden.add(heading);
      }
    }
    return render(style);
  }

  private List<String> headings() {
    return rows.getFirst().cells();
  }

  String render(Style style) {
    int[] widths = IntStream.range(0, rows.getFirst().cells().size()).map(this::width).toArray();
    StringBuilder text = new StringBuilder();
    for (Row row : rows) {
      StringBuilder line = new StringBuilder();
      for (int column = 0; column < widths.length; column++) {
        if (widths[column] > 0) {
          String cell = row.cells().get(column);
          line.append(cell).repeat(' ', widths[column] - cell.length() + 2);
        }
      }
      text.append(style.colourize(row.tone(), line.toString().stripTrailing())).append('\n');
    }
    return text.toString();
  }

  private int width(int column) {
    return hidden.contains(headings().get(column))
            || rows.stream().skip(1).allMatch(row -> row.cells().get(column).isEmpty())
        ? 0
        : rows.stream().mapToInt(row -> row.cells().get(column).length()).max().orElse(0);
  }
}
