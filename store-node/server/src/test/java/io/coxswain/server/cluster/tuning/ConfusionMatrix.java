package io.coxswain.server.cluster.tuning;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// Formats scores as a Markdown table. Each row is an injected cause, and each column counts the
/// injections during which a finding was reported.
final class ConfusionMatrix {
  private ConfusionMatrix() {}

  static String format(List<InjectionScore> scores) {
    List<String> causes =
        scores.stream().flatMap(one -> one.reportedCauses().stream()).distinct().sorted().toList();
    List<String> heading = new ArrayList<>(List.of("injected", "count"));
    heading.addAll(causes);
    heading.addAll(List.of("named", "wrong", "median seconds until named"));
    StringBuilder table = new StringBuilder(line(heading));
    table.append("|---".repeat(heading.size())).append("|\n");
    Map<String, List<InjectionScore>> byKind =
        scores.stream()
            .collect(
                Collectors.groupingBy(InjectionScore::kind, TreeMap::new, Collectors.toList()));
    byKind.forEach((kind, group) -> table.append(row(kind, group, causes)));
    return table.append(row("all", scores, causes)).toString();
  }

  private static String row(String kind, List<InjectionScore> scores, List<String> causes) {
    long[] named =
        scores.stream().flatMapToLong(one -> one.namedAfterMillis().stream()).sorted().toArray();
    List<String> cells = new ArrayList<>(List.of(kind, count(scores, _ -> true)));
    causes.forEach(cause -> cells.add(count(scores, one -> one.reportedCauses().contains(cause))));
    cells.add(Integer.toString(named.length));
    cells.add(count(scores, InjectionScore::isWrong));
    cells.add(named.length == 0 ? "" : Long.toString(Math.round(median(named) / 1e3)));
    return line(cells);
  }

  private static double median(long[] sorted) {
    return (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2.0;
  }

  private static String count(List<InjectionScore> scores, Predicate<InjectionScore> counted) {
    return Long.toString(scores.stream().filter(counted).count());
  }

  private static String line(List<String> cells) {
    return cells.stream().collect(Collectors.joining(" | ", "| ", " |\n"));
  }
}
