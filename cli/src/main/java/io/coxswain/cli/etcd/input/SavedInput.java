package io.coxswain.cli.etcd.input;

import io.coxswain.cli.cluster.UserError;
import io.coxswain.cli.etcd.evidence.LogEvent;
import io.coxswain.cli.etcd.evidence.Member;
import io.coxswain.cli.etcd.evidence.Metric;
import io.coxswain.cli.etcd.evidence.Observations;
import io.coxswain.cli.etcd.evidence.Sample;
import io.coxswain.cli.etcd.evidence.Scrape;
import io.coxswain.client.Failures;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/// Reads saved metrics and logs. The content decides which of the two a file is.
public final class SavedInput {
  /// Input is rejected after this many lines if none was etcd's.
  private static final int FOREIGN_LINES_MAX = 200_000;

  private static final int MEMBERS_MAX = 100;

  private final List<String> files;
  private final List<Member> logged = new ArrayList<>();
  private final Map<String, List<Scrape>> readings = new LinkedHashMap<>();
  private final Map<String, String> names = new LinkedHashMap<>();
  private final List<String> notes = new ArrayList<>();
  private long lines;

  private SavedInput(List<String> files) {
    this.files = files.stream().distinct().toList();
  }

  /// @param files paths, or `-` for `stdin`
  public static Observations read(List<String> files, InputStream stdin) {
    SavedInput input = new SavedInput(files);
    for (String file : input.files) {
      try {
        if (file.equals("-")) {
          input.parse("stdin", stdin);
        } else {
          input.parseFile(file);
        }
      } catch (FileSystemException missing) {
        throw new UserError("%s.", Failures.describe(missing));
      } catch (IOException unreadable) {
        throw new UserError("cannot read %s: %s.", file, Failures.describe(unreadable));
      }
    }
    return input.observations();
  }

  private void parseFile(String file) throws IOException {
    Path path = Path.of(file);
    if (Files.isDirectory(path)) {
      throw new UserError("%s is a directory. Pass the files in it: %s", file, path.resolve("*"));
    }
    if (Files.size(path) > (long) TextLines.MEBIBYTES_MAX << 20) {
      throw TextLines.tooLarge(file);
    }
    // Unlike the stream of a channel, this one can read a pipe such as <(journalctl -u etcd).
    try (InputStream in = new FileInputStream(path.toFile())) {
      parse(file, in);
    }
  }

  private void parse(String source, InputStream in) throws IOException {
    MetricsParser metrics = new MetricsParser(source);
    LogParser log = new LogParser(shortName(source));
    lines = 0;
    TextLines.read(
        source,
        in,
        line -> {
          metrics.accept(line);
          if (!line.startsWith("# ")) {
            log.accept(line);
          }
          if (++lines > FOREIGN_LINES_MAX && metrics.isEmpty() && !log.isOfEtcd()) {
            throw notOfEtcd(source);
          }
        });
    if (metrics.isOfCoxswain()) {
      throw new UserError(
          "%s has the metrics of a Coxswain member, which diagnoses itself. Pass its StoreCluster"
              + " or --endpoints instead.",
          source);
    }
    if (metrics.readings().isEmpty() && !log.isOfEtcd()) {
      throw lines == 0
          ? new UserError("%s is empty. etcd logs to stderr, so save that too: 2>&1", source)
          : notOfEtcd(source);
    }
    logged.addAll(log.members());
    metrics.readings().forEach(reading -> add(source, reading));
  }

  private static UserError notOfEtcd(String source) {
    return new UserError(
        "%s has neither metrics nor log lines of an etcd member. Save them with curl URL/metrics,"
            + " journalctl -u etcd, or the logs of its pod.",
        source);
  }

  /// The end of a long path, which tells files apart.
  private String shortName(String source) {
    Path path = Path.of(source);
    for (int start = path.getNameCount() - 2; source.length() > 30 && start > 0; start--) {
      Path end = path.subpath(start, path.getNameCount());
      if (files.stream().filter(file -> Path.of(file).endsWith(end)).count() == 1) {
        return end.toString();
      }
    }
    return source;
  }

  private void add(String source, MetricsParser.Reading reading) {
    String name = reading.instance().isEmpty() ? shortName(source) : reading.instance();
    String key = reading.scrape().info(Metric.ID).orElse(name);
    List<Scrape> known = readings.computeIfAbsent(key, _ -> new ArrayList<>());
    names.putIfAbsent(key, name);
    if (!known.contains(reading.scrape())) {
      known.add(reading.scrape());
    }
    if (!reading.scrape().has(Metric.ID) || !reading.scrape().has(Metric.START_TIME)) {
      notes.add(
          "%s has only a part of a member's metrics, so some causes were not checked."
              .formatted(name));
    }
  }

  private static Stream<String> peers(Member member) {
    return Stream.concat(
        member.sample().last().values().keySet().stream().map(Scrape.Series::label),
        member.log().stream()
            .filter(event -> event.kind() != LogEvent.Kind.ELECTED)
            .map(LogEvent::subject));
  }

  private static LocalDateTime lastStart(Member member) {
    return member.logged(LogEvent.Kind.STARTED).reversed().stream()
        .flatMap(event -> event.dateTime().stream())
        .findFirst()
        .orElse(LocalDateTime.MIN);
  }

  /// One member's readings in the order in which they were taken.
  private static List<Scrape> inOrder(List<Scrape> scrapes) {
    NavigableSet<Double> starts = new TreeSet<>();
    scrapes.forEach(one -> starts.add(one.value(Metric.START_TIME)));
    Comparator<Scrape> byProcess =
        Comparator.comparingDouble(
            one -> starts.tailSet(one.value(Metric.START_TIME) - Scrape.START_JITTER).first());
    return scrapes.stream()
        .sorted(
            byProcess
                .thenComparingDouble(one -> one.value(Metric.CPU_SECONDS))
                .thenComparingLong(one -> one.histogram(Metric.WAL_FSYNC).count()))
        .toList();
  }

  private Observations observations() {
    List<Member> members = new ArrayList<>(logged);
    // Of a member's several logs, the first supplies its flags.
    members.sort(Comparator.comparing(SavedInput::lastStart).reversed());
    readings.forEach((key, scrapes) -> {
      // A cut reading would look like a restart beside a whole one.
      List<Scrape> whole = scrapes.stream().filter(one -> one.has(Metric.START_TIME)).toList();
      Sample sample = Sample.ofScrapes(inOrder(whole.isEmpty() ? scrapes : whole));
      members.add(
          new Member(
              sample.last().info(Metric.ID).orElse(""),
              names.getOrDefault(key, key),
              sample.last().value(Metric.IS_LEARNER) > 0,
              List.of(),
              Map.of(),
              sample,
              List.of()));
    });
    if (members.size() > MEMBERS_MAX
        || members.stream().flatMap(SavedInput::peers).distinct().count() > MEMBERS_MAX) {
      throw new UserError(
          "the input has more than %d members. Pass the files of one cluster.", MEMBERS_MAX);
    }
    return Observations.of(members, notes.stream().distinct().toList());
  }
}
