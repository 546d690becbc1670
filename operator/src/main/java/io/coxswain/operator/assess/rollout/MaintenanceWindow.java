package io.coxswain.operator.assess.rollout;

import io.coxswain.operator.view.ClusterView;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/// A window from `spec.update.windows`, in UTC, during which healthy members may be disrupted.
///
/// @param first the first weekday on which it opens
/// @param last the last such weekday; if it precedes `first`, the range wraps around the week
/// @param from the time of day at which it opens
/// @param length how long it stays open: at most a day, possibly past midnight
public record MaintenanceWindow(DayOfWeek first, DayOfWeek last, LocalTime from, Duration length) {
  private static final List<String> DAYS = List.of("Mon", "Tue", "Wed", "Thu", "Fri", "Sat", "Sun");
  private static final int DAYS_OF_A_WEEK = 7;

  /// Parses `22:00-04:00`, `Sat 01:00-05:00` or `Mon-Fri 02:00-03:00`.
  static MaintenanceWindow parse(String text) {
    int blank = text.indexOf(' ');
    String days = blank < 0 ? "Mon-Sun" : text.substring(0, blank);
    String[] times = text.substring(blank + 1).split("-", -1);
    LocalTime from = LocalTime.parse(times[0]);
    Duration length = Duration.between(from, LocalTime.parse(times[1]));
    return new MaintenanceWindow(
        parseDay(days.substring(0, 3)),
        parseDay(days.substring(days.length() - 3)),
        from,
        length.isPositive() ? length : length.plusDays(1));
  }

  private static DayOfWeek parseDay(String name) {
    return DayOfWeek.of(DAYS.indexOf(name) + 1);
  }

  /// When the cluster's next window opens; empty if disruptions are already allowed.
  public static Optional<Instant> opensAt(ClusterView view) {
    return opensAt(
        view.spec().wantedUpdate().wantedWindows().stream().map(MaintenanceWindow::parse).toList(),
        view.now());
  }

  /// When the next of these windows opens; empty if one is open or there are none.
  static Optional<Instant> opensAt(List<MaintenanceWindow> windows, Instant now) {
    List<Instant> openings =
        windows.stream().map(window -> window.currentOrNextOpening(now)).sorted().toList();
    return openings.stream().findFirst().filter(now::isBefore);
  }

  /// The opening of the window that is open now, or else of the next one.
  private Instant currentOrNextOpening(Instant now) {
    LocalDate yesterday = LocalDate.ofInstant(now, ZoneOffset.UTC).minusDays(1);
    return IntStream.rangeClosed(0, DAYS_OF_A_WEEK + 1)
        .mapToObj(yesterday::plusDays)
        .filter(date -> opensOn(date.getDayOfWeek()))
        .map(date -> date.atTime(from).toInstant(ZoneOffset.UTC))
        .filter(opening -> now.isBefore(opening.plus(length)))
        .findFirst()
        .orElseThrow();
  }

  private boolean opensOn(DayOfWeek day) {
    int sinceFirst = Math.floorMod(day.getValue() - first.getValue(), DAYS_OF_A_WEEK);
    return sinceFirst <= Math.floorMod(last.getValue() - first.getValue(), DAYS_OF_A_WEEK);
  }
}
