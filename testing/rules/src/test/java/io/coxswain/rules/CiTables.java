package io.coxswain.rules;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Reads `.ci/checks` and `.ci/paths`. The first test tier needs only a JDK, so it cannot call the
/// parser in `.ci/table.py`.
final class CiTables {
  private static final Pattern ALTERNATIVES = Pattern.compile("(.*)\\{(.*)}(.*)");
  private static final Pattern SCRIPT =
      Pattern.compile("(?:^|&& )(?:\\w+=\\S* )*(\\w[\\w.-]*/[\\w./-]+)");

  /// The patterns of each group, with alternatives and included groups expanded.
  static final Map<String, List<String>> GROUPS = readGroups();

  static final List<Check> CHECKS = rows(".ci/checks").map(Check::parse).toList();

  private CiTables() {}

  record Check(String name, String when, int seconds, List<String> groups, String command) {
    static Check parse(String row) {
      List<String> columns = List.of(row.split(" +", 5));
      return new Check(
          columns.get(0),
          columns.get(1),
          Integer.parseInt(columns.get(2)),
          columns.get(3).equals("-") ? List.of() : List.of(columns.get(3).split(",", -1)),
          columns.get(4));
    }

    boolean isInAShard() {
      return when.matches("\\d+");
    }

    boolean isPartOfMavenFull() {
      return name.startsWith("maven/full/");
    }

    /// Whether one of a part's patterns for Failsafe matches the path of a test class.
    boolean includes(String path) {
      return Stream.of(command.split(",", -1))
          .anyMatch(pattern -> coveredBy("*/" + pattern.replace("**/", "")).test(path));
    }

    /// The patterns of its groups, and the scripts that its command starts.
    Stream<String> patterns() {
      return Stream.concat(
          groups.stream().flatMap(group -> patternsOf(GROUPS, group).stream()),
          SCRIPT.matcher(command).results().map(script -> script.group(1)));
    }
  }

  /// Whether a path is the file that the pattern names, or is in the directory that it names.
  static Predicate<String> coveredBy(String pattern) {
    return Pattern.compile(Pattern.quote(pattern).replace("*", "\\E.*\\Q") + "(/.*)?")
        .asMatchPredicate();
  }

  private static Map<String, List<String>> readGroups() {
    Map<String, List<String>> groups = new LinkedHashMap<>();
    for (String row : rows(".ci/paths").toList()) {
      List<String> words = List.of(row.strip().split(" +", -1));
      List<String> patterns = groups.computeIfAbsent(words.getFirst(), _ -> new ArrayList<>());
      for (String word : words.subList(1, words.size())) {
        patterns.addAll(
            word.startsWith("@") ? patternsOf(groups, word.substring(1)) : expand(word));
      }
    }
    return groups;
  }

  private static List<String> patternsOf(Map<String, List<String>> groups, String name) {
    return Objects.requireNonNull(groups.get(name), ".ci/paths does not define the group " + name);
  }

  private static List<String> expand(String pattern) {
    Matcher braces = ALTERNATIVES.matcher(pattern);
    if (!braces.matches()) {
      return List.of(pattern);
    }
    return Stream.of(braces.group(2).split(",", -1))
        .map(alternative -> braces.group(1) + alternative + braces.group(3))
        .toList();
  }

  private static Stream<String> rows(String file) {
    return SourceTree.lines(SourceTree.root().resolve(file)).stream()
        .filter(row -> !row.isBlank() && !row.startsWith("#"));
  }
}
