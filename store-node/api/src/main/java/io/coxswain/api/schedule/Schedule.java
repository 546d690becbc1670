package io.coxswain.api.schedule;

import com.cronutils.model.CronType;
import com.cronutils.model.definition.CronDefinitionBuilder;
import com.cronutils.model.time.ExecutionTime;
import com.cronutils.parser.CronParser;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Map;

/// The cron schedule of backup snapshots, in UTC.
public final class Schedule {
  private static final Map<String, String> WORDS =
      Map.of(
          "@hourly",
          "0 * * * *",
          "@daily",
          "0 0 * * *",
          "@weekly",
          "0 0 * * 0",
          "@monthly",
          "0 0 1 * *");

  private final ExecutionTime times;

  /// @param cron a five-field cron expression, or a macro such as `@daily`
  /// @throws IllegalArgumentException if it is invalid or matches no existing date
  public Schedule(String cron) {
    times =
        ExecutionTime.forCron(
            new CronParser(CronDefinitionBuilder.instanceDefinitionFor(CronType.UNIX))
                .parse(WORDS.getOrDefault(cron, cron)));
    var _ = after(Instant.EPOCH);
  }

  /// The first scheduled time after `last`.
  public Instant after(Instant last) {
    return times
        .nextExecution(last.truncatedTo(ChronoUnit.SECONDS).atZone(ZoneOffset.UTC))
        .orElseThrow(() -> new IllegalArgumentException("the schedule matches no existing date"))
        .toInstant();
  }
}
