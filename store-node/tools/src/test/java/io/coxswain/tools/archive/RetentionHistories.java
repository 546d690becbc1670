package io.coxswain.tools.archive;

import com.google.protobuf.Timestamp;
import io.coxswain.api.backup.Manifest;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.LongConsumer;

/// The history of one seed: scheduled snapshots and bursts of gap snapshots, with the retention applied after each. The mutation tests run it
/// without the test libraries.
public final class RetentionHistories implements LongConsumer {
  private static final int SNAPSHOTS = 100;
  private static final long SCHEDULE_SECONDS = 3600;
  private static final long GAP_SECONDS = 10;

  @Override
  public void accept(long seed) {
    Random random = new Random(seed);
    Retention retention =
        new Retention(
            1 + random.nextInt(6),
            Optional.of(Duration.ofHours(1 + random.nextInt(8))).filter(_ -> random.nextBoolean()));
    int gapsInTen = random.nextInt(10);
    List<Manifest> scheduled = new ArrayList<>();
    List<Manifest> stored = new ArrayList<>();
    long seconds = 0;
    for (int i = 0; i < SNAPSHOTS; i++) {
      boolean gap = i > 0 && random.nextInt(10) < gapsInTen;
      seconds += gap ? GAP_SECONDS : SCHEDULE_SECONDS;
      Manifest taken =
          Manifest.newBuilder()
              .setTakenAt(Timestamp.newBuilder().setSeconds(seconds))
              .setClosesGap(gap)
              .build();
      if (!gap) {
        scheduled.add(taken);
      }
      stored.add(taken);
      stored.retainAll(retention.backupsToKeep(stored, Instant.ofEpochSecond(seconds)));

      require(stored.contains(taken), "the newest snapshot was deleted");
      require(
          stored.containsAll(promised(retention, scheduled, seconds)),
          "a scheduled snapshot within the count and the age was deleted");
      require(
          stored.stream().filter(Manifest::getClosesGap).count() <= retention.count(),
          "more gap snapshots than the count were kept");
    }
  }

  private static List<Manifest> promised(Retention retention, List<Manifest> scheduled, long now) {
    long horizon = retention.age().map(age -> now - age.toSeconds()).orElse(0L);
    return scheduled.reversed().stream()
        .limit(retention.count())
        .filter(backup -> backup.getTakenAt().getSeconds() >= horizon)
        .toList();
  }

  private static void require(boolean holds, String otherwise) {
    if (!holds) {
      throw new AssertionError(otherwise);
    }
  }
}
