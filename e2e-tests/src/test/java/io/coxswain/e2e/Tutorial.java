package io.coxswain.e2e;

import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// A page of `docs/tutorials`, typed in the root of the repository. A command has to print the lines that the page shows
/// below it, or to succeed where it shows none. Its section "Clean up" is typed before all others, and on closing.
final class Tutorial implements AutoCloseable {
  private static final String CLEAN_UP = "## Clean up";

  private final String page;
  private final String preparation;

  /// @param programs directories that the reader has on the PATH
  Tutorial(String name, String... programs) {
    page = "docs/tutorials/%s.md".formatted(name);
    preparation =
        "cd '%s'\n".formatted(TestBed.inRepository(""))
            + Arrays.stream(programs)
                .map("PATH='%s':$PATH\n"::formatted)
                .collect(Collectors.joining());
    follow(CLEAN_UP);
  }

  /// Types all that comes before the cleaning up.
  void followAll() {
    followUpTo(CLEAN_UP);
  }

  /// Types all that comes before a heading.
  void followUpTo(String heading) {
    List<String> headings = Runbook.headings(page);
    headings.subList(0, headings.indexOf(heading)).forEach(this::follow);
  }

  void follow(String heading) {
    for (Runbook.Exchange exchange : Runbook.exchanges(page, heading)) {
      TestBed.type(
          preparation + exchange.command(),
          answer ->
              exchange.answer().isEmpty()
                  ? answer.exitCode() == 0
                  : shows(exchange.answer(), answer.text()));
    }
  }

  /// Whether these whole lines are among those printed, one after the other. `...` is anything within a line, and columns may
  /// have any width.
  static boolean shows(List<String> shown, String printed) {
    String lines =
        shown.stream()
            .map(line ->
                Arrays.stream(narrow(line).split("\\.\\.\\.", -1))
                    .map(Pattern::quote)
                    .collect(Collectors.joining(".*")))
            .collect(Collectors.joining("\n", "^", "$"));
    return Pattern.compile(lines, Pattern.MULTILINE).matcher(narrow(printed)).find();
  }

  private static String narrow(String text) {
    return text.replaceAll("(?m)^ +", "").replaceAll(" +", " ");
  }

  @Override
  public void close() {
    follow(CLEAN_UP);
  }
}
