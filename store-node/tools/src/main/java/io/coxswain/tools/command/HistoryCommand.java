package io.coxswain.tools.command;

import static java.util.Objects.requireNonNull;

import io.coxswain.api.text.KeyText;
import io.coxswain.server.base.keys.KeyRange;
import io.coxswain.server.node.ToolSupport;
import io.coxswain.tools.archive.LogScan;
import io.coxswain.tools.archive.Scratch;
import io.coxswain.tools.keys.HistoryPrinter;
import io.coxswain.tools.keys.KeyHistory;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// Lists the changes of a key. It reads only the backup storage.
@Command(
    name = "history",
    description =
        "List who changed a key and when, from the archived Raft log. Exits with 2 if the period"
            + " has gaps.")
final class HistoryCommand implements Callable<Integer> {
  private static final int INCOMPLETE = 2;

  @Spec @Nullable CommandSpec spec;
  @Mixin StorageOptions storage = new StorageOptions();

  @Parameters(paramLabel = "KEY", description = "The key. Write any byte as \\xNN.")
  String key = "";

  @Option(names = "--prefix", description = "Include all keys that start with KEY.")
  boolean prefix;

  @Option(names = "--values", description = "Also print the values.")
  boolean values;

  @Option(
      names = "--since",
      description =
          "Start of the period: a time such as 2026-12-25T04:00:00Z, or an age such as 90m or 14d."
              + " Default: 24 hours before its end.")
  @Nullable String since;

  @Option(names = "--until", description = "End of the period, in the same form. Default: now.")
  @Nullable String until;

  @Option(
      names = {"-o", "--output"},
      description = "Output format: text, or json for one object per line. Default: text.")
  HistoryPrinter.Format format = HistoryPrinter.Format.TEXT;

  @Option(
      names = "--cluster-id",
      description =
          "Cluster ID as backup list shows it. Required if the storage location has several.")
  @Nullable String clusterId;

  @Override
  public Integer call() throws IOException {
    if (key.isEmpty() && !prefix) {
      throw new IOException("the key is empty; add --prefix to list the changes of all keys");
    }
    KeyRange range =
        prefix ? KeyRange.ofPrefix(KeyText.parse(key)) : KeyRange.ofKey(KeyText.parse(key));
    Optional<Instant> end =
        until == null
            ? Optional.empty()
            : Optional.of(TimeArguments.parseTimeOrAge("--until", until));
    Instant start =
        since == null
            ? end.orElseGet(Instant::now).truncatedTo(ChronoUnit.SECONDS).minus(Duration.ofDays(1))
            : TimeArguments.parseTimeOrAge("--since", since);
    TimeArguments.requirePast(start);
    if (end.filter(start::isAfter).isPresent()) {
      throw new IOException("--since must be earlier than --until");
    }
    CommandLine line = requireNonNull(spec).commandLine();
    HistoryPrinter printer = new HistoryPrinter(line.getOut(), format, values);
    try (Scratch scratch = storage.scratch.openUntilExit()) {
      LogScan.Coverage coverage =
          new LogScan(
                  storage.selectArchive(clusterId, scratch),
                  ToolSupport::loadSnapshot,
                  scratch,
                  new ThrottledProgress(line.getErr()))
              .run(start, end, new KeyHistory(range, printer));
      if (printer.count() == 0) {
        line.getErr()
            .println(
                "No changes were found."
                    + (prefix ? "" : " If the key is a prefix, add --prefix."));
      }
      describe(coverage, start, end, line.getErr());
      return coverage.gaps().isEmpty() ? 0 : INCOMPLETE;
    }
  }

  private static void describe(
      LogScan.Coverage coverage, Instant start, Optional<Instant> end, PrintWriter err) {
    boolean hasOlder = coverage.oldest().time().isBefore(start);
    if (!coverage.reachedUntil() && coverage.end().time().isBefore(start)) {
      err.printf(
          "Covered: nothing, because the readable log ends at %s.%n", describe(coverage.end()));
    } else {
      err.printf(
          "Covered: from %s to %s.%n",
          hasOlder ? start.toString() : "the oldest backup at " + describe(coverage.oldest()),
          coverage.reachedUntil()
              ? end.orElseThrow().toString()
              : "the end of the readable log at " + describe(coverage.end()));
    }
    if (hasOlder) {
      err.printf("For earlier changes, use --since %s.%n", coverage.oldest().time());
    }
    for (LogScan.Gap gap : coverage.gaps()) {
      err.printf(
          "Gap: changes after %s%s are not listed: %s.%n",
          describe(gap.after()),
          gap.through().map(point -> " up to " + describe(point)).orElse(""),
          gap.cause());
    }
  }

  private static String describe(LogScan.Point point) {
    return "%s (revision %d)".formatted(point.time(), point.revision());
  }
}
