package io.coxswain.e2e;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// A page for people in trouble, read as the person would: what follows a `$` is typed.
final class Runbook {
  private static final String PROMPT = "$ ";

  private static final String APPLY = "kubectl apply -f - <<'YAML'";

  private Runbook() {}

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
    return TestBed.type(typed);
  }

  /// The commands, and one more for each block of YAML.
  static List<String> steps(String page, String heading) {
    List<String> lines;
    try {
      lines = Files.readAllLines(Path.of(TestBed.inRepository(page)));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    int first = lines.indexOf(heading) + 1;
    if (first == 0) {
      throw new AssertionError("%s has no heading '%s'".formatted(page, heading));
    }
    List<String> commands = new ArrayList<>();
    boolean continued = false;
    boolean yaml = false;
    for (String line : lines.subList(first, lines.size())) {
      if (line.startsWith("## ")) {
        break;
      }
      String text = line.strip();
      if (yaml) {
        yaml = !text.equals("```");
        commands.add(commands.removeLast() + "\n" + (yaml ? line : "YAML"));
      } else if (text.equals("```yaml")) {
        yaml = true;
        commands.add(APPLY);
      } else if (continued) {
        commands.add(commands.removeLast() + "\n" + text);
      } else if (text.startsWith(PROMPT)) {
        commands.add(text.substring(PROMPT.length()));
      } else {
        continue;
      }
      continued = text.endsWith("\\");
    }
    return commands;
  }
}
