package io.coxswain.e2e;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// A page for people in trouble, read as the person would: what follows a `$` is typed.
final class Runbook {
  private static final String PROMPT = "$ ";
  private static final String HEADING = "## ";
  private static final String FENCE = "```";
  private static final String APPLY = "kubectl apply -f - <<'YAML'";

  /// Stands for the current ID of the cluster `config` in the examples of StoreTasks.
  private static final String EXAMPLE_CLUSTER_ID = "5d1c0e7a9b3f4286";

  private Runbook() {}

  /// What is typed, and the lines that the page shows below it.
  record Exchange(String command, List<String> answer) {}

  /// The commands below a heading, in their order.
  ///
  /// @param page its path from the root of the repository
  static List<String> commands(String page, String heading) {
    return steps(page, heading).stream().filter(step -> !step.startsWith(APPLY)).toList();
  }

  /// Types the commands and applies the YAML below a heading; answers what was printed.
  ///
  /// @param own what the person writes instead of the examples
  static String follow(String page, String heading, Map<String, String> own) {
    return steps(page, heading).stream().map(step -> type(step, own)).collect(Collectors.joining());
  }

  static String type(String step, Map<String, String> own) {
    String typed = step;
    for (Map.Entry<String, String> word : own.entrySet()) {
      typed = typed.replace(word.getKey(), word.getValue());
    }
    if (typed.contains(EXAMPLE_CLUSTER_ID)) {
      String id = TestBed.type("kubectl get stc config -o jsonpath='{.status.clusterId}'");
      typed = typed.replace(EXAMPLE_CLUSTER_ID, id.strip());
    }
    return TestBed.type(typed);
  }

  /// The commands, and one more for each block of YAML.
  static List<String> steps(String page, String heading) {
    return exchanges(page, heading).stream().map(Exchange::command).toList();
  }

  /// The same, each with its answer.
  static List<Exchange> exchanges(String page, String heading) {
    Deque<String> rest = section(page, heading);
    List<Exchange> exchanges = new ArrayList<>();
    while (!rest.isEmpty()) {
      String text = rest.removeFirst().strip();
      if (text.equals(FENCE + "yaml")) {
        exchanges.add(new Exchange(APPLY + takeUpTo(FENCE, rest) + "YAML", List.of()));
      } else if (text.startsWith(PROMPT)) {
        exchanges.add(new Exchange(takeCommand(text, rest), takeAnswer(rest)));
      }
    }
    return exchanges;
  }

  /// The contents of the code blocks in one language below a heading.
  static List<String> codeBlocks(String page, String heading, String language) {
    Deque<String> rest = section(page, heading);
    List<String> blocks = new ArrayList<>();
    while (!rest.isEmpty()) {
      if (rest.removeFirst().strip().equals(FENCE + language)) {
        blocks.add(takeUpTo(FENCE, rest));
      }
    }
    return blocks;
  }

  private static Deque<String> section(String page, String heading) {
    List<String> lines = lines(page);
    if (!lines.contains(heading)) {
      throw new AssertionError("%s has no heading '%s'".formatted(page, heading));
    }
    String sameLevel = heading.substring(0, heading.indexOf(' ') + 1);
    return lines.stream()
        .skip(lines.indexOf(heading) + 1L)
        .takeWhile(line -> !line.startsWith(HEADING) && !line.startsWith(sameLevel))
        .collect(Collectors.toCollection(ArrayDeque::new));
  }

  static List<String> headings(String page) {
    return lines(page).stream().filter(line -> line.startsWith(HEADING)).toList();
  }

  private static String takeCommand(String first, Deque<String> rest) {
    String command = first.substring(PROMPT.length());
    while (command.endsWith("\\")) {
      command += "\n" + rest.removeFirst().strip();
    }
    return command.endsWith("<<EOF") ? command + takeUpTo("EOF", rest) + "EOF" : command;
  }

  private static String takeUpTo(String end, Deque<String> rest) {
    StringBuilder taken = new StringBuilder("\n");
    for (String line = rest.removeFirst(); !line.strip().equals(end); line = rest.removeFirst()) {
      taken.append(line).append('\n');
    }
    return taken.toString();
  }

  private static List<String> takeAnswer(Deque<String> rest) {
    List<String> answer = new ArrayList<>();
    while (!rest.getFirst().strip().startsWith(PROMPT) && !rest.getFirst().strip().equals(FENCE)) {
      answer.add(rest.removeFirst().strip());
    }
    return answer;
  }

  private static List<String> lines(String page) {
    try {
      return Files.readAllLines(Path.of(TestBed.inRepository(page)));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
