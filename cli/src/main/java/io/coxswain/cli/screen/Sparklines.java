package io.coxswain.cli.screen;

import io.coxswain.cli.report.TimingReport.Point;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;

/// Draws one-line charts over a common time axis. A column shows the largest value in its interval,
/// so that no spike is lost, and is blank if nothing was measured.
///
/// @param window the time from the left edge to `now`
/// @param width the chart's width in columns
record Sparklines(Instant now, Duration window, int width, boolean unicode) {
  /// The full block character is omitted, because it would touch the line above.
  private static final String BLOCKS = "▁▂▃▄▅▆▇";

  private static final String ASCII = "_.-=+*#";
  private static final List<Integer> WINDOW_MINUTES = List.of(1, 2, 4, 10, 20, 30, 60);

  /// A point that ended within this time counts as a member's current value. Members measure every
  /// two seconds.
  private static final Duration FRESH = Duration.ofSeconds(5);

  /// Creates charts with the shortest standard window that includes `oldest`, up to an hour.
  static Sparklines withWindowCovering(Instant oldest, Instant now, int width, boolean unicode) {
    Duration window =
        WINDOW_MINUTES.stream()
            .map(Duration::ofMinutes)
            .filter(length -> !now.minus(length).isAfter(oldest))
            .findFirst()
            .orElse(Duration.ofMinutes(WINDOW_MINUTES.getLast()));
    return new Sparklines(now, window, width, unicode);
  }

  boolean isCurrent(Point point) {
    return !Instant.parse(point.to()).isBefore(now.minus(FRESH));
  }

  /// @param topMillis the value that gets the highest bar; the lowest bar starts at 0
  String renderLine(List<Point> points, double topMillis) {
    double[] largest = new double[width];
    Arrays.fill(largest, -1);
    for (Point point : points) {
      int first = (int) Math.floor(Math.min(columnAt(point.from()), width - 1));
      boolean newest = isCurrent(point) && point.to().equals(points.getLast().to());
      int end = newest ? width : Math.max(first + 1, (int) Math.ceil(columnAt(point.to())));
      for (int column = Math.max(0, first); column < Math.min(end, width); column++) {
        largest[column] = Math.max(largest[column], point.millis());
      }
    }
    String bars = unicode ? BLOCKS : ASCII;
    StringBuilder line = new StringBuilder();
    for (double millis : largest) {
      long bar = Math.round(millis / topMillis * (bars.length() - 1));
      line.append(millis < 0 ? ' ' : bars.charAt(Math.clamp(bar, 0, bars.length() - 1)));
    }
    return line.toString();
  }

  private double columnAt(String time) {
    return (double) Duration.between(now.minus(window), Instant.parse(time)).toMillis()
        * width
        / (double) window.toMillis();
  }

  /// Labels for the left edge, the middle and the right edge.
  String renderAxis() {
    String left = formatAge(window);
    String middle = formatAge(window.dividedBy(2));
    StringBuilder axis = new StringBuilder(left);
    axis.repeat(' ', Math.max(1, (width - middle.length()) / 2 - axis.length())).append(middle);
    return axis.repeat(' ', Math.max(1, width - "now".length() - axis.length())) + "now";
  }

  private static String formatAge(Duration age) {
    return "-" + (age.toSecondsPart() == 0 ? age.toMinutes() + "m" : age.toSeconds() + "s");
  }
}
