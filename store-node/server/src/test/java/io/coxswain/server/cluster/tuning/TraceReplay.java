package io.coxswain.server.cluster.tuning;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.server.cluster.tuning.Trace.Event;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Replays recorded injections through the meters and the diagnosis, and compares the scores with
/// `scores.txt` in the traces' folder. After a change to the diagnosis, or with a new trace, run the
/// tests with `-Dcoxswain.rewrite=true` and review the diff.
final class TraceReplay {
  private static final Path TRACES = Path.of("src/test/resources/traces");

  private TraceReplay() {}

  static void requireRecordedScores(String set) throws IOException {
    Path folder = TRACES.resolve(set);
    List<InjectionScore> scores;
    try (Stream<Path> files = Files.list(folder)) {
      List<Path> traces = files.filter(one -> one.toString().endsWith(".gz")).sorted().toList();
      scores = traces.parallelStream().flatMap(trace -> replay(read(trace)).stream()).toList();
    }
    assertThat(scores).as("injections in %s", folder).isNotEmpty();
    StringBuilder report = new StringBuilder(ConfusionMatrix.format(scores)).append('\n');
    scores.forEach(score -> report.append("- ").append(score).append('\n'));
    System.out.printf("Traces of the set %s:%n%n%s%n", set, report);
    if (Boolean.getBoolean("coxswain.rewrite")) {
      Files.writeString(folder.resolve("scores.txt"), report);
    }
    assertThat(folder.resolve("scores.txt")).hasContent(report.toString());
  }

  private static List<Event> read(Path trace) {
    try {
      return Trace.read(trace);
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  /// Scores the injections that the trace contains up to their end.
  private static List<InjectionScore> replay(List<Event> events) {
    Map<String, ReplayedMember> cluster = new TreeMap<>();
    events.stream()
        .filter(event -> event.kind().equals("start"))
        .forEach(start -> cluster.put(start.member(), new ReplayedMember(start, cluster)));
    List<InjectionScore> scores = new ArrayList<>(List.of(new InjectionScore(null)));
    for (Event event : events) {
      switch (event.kind().equals("mark") ? event.values().getFirst() : event.kind()) {
        case "start" -> {}
        case "inject" -> scores.getLast().inject(event);
        case "remove" -> scores.getLast().remove(event);
        case "end" -> scores.add(new InjectionScore(scores.getLast()));
        default -> Objects.requireNonNull(cluster.get(event.member())).replay(event);
      }
      if (event.kind().equals("round") || event.kind().equals("report")) {
        scores.getLast().observe(event.millis(), cluster);
      }
    }
    return scores.subList(0, scores.size() - 1);
  }
}
