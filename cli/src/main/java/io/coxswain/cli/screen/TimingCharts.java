package io.coxswain.cli.screen;

import io.coxswain.cli.report.TimingReport;
import io.coxswain.cli.report.TimingReport.Epoch;
import io.coxswain.cli.report.TimingReport.Point;
import io.coxswain.cli.report.TimingReport.Series;
import io.coxswain.cli.report.TimingReport.Timeouts;
import io.coxswain.cli.screen.Style.Tone;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Lays out the charts of `timing`: a label, a chart, and the newest and the largest value in each line.
final class TimingCharts {
  /// The minimum for the top of a chart's y-axis. Latencies below it are too small to cause a
  /// timeout, so they must not be scaled up to look like spikes.
  private static final double TOP_MILLIS_MIN = 10;

  /// The maximum number of round-trip charts, which covers all pairs of five members.
  private static final int PAIRS_MAX = 10;

  private static final int COLUMNS_MAX = 140;
  private static final String FIGURES = "%9s%9s";
  private static final String INDENT = "  ";

  private final TimingReport report;
  private final Style style;
  private final int nameMax;
  private final int labelWidth;
  private final Sparklines charts;
  private final StringBuilder text = new StringBuilder();

  private TimingCharts(TimingReport report, Style style, Instant oldest) {
    this.report = report;
    this.style = style;
    int columns = Math.min(style.columns(), COLUMNS_MAX);
    this.nameMax = columns / 7;
    this.labelWidth =
        2 * INDENT.length()
            + measurements(report)
                .mapToInt(series -> label(series).length())
                .reduce("heartbeat".length(), Math::max);
    int width = columns - labelWidth - FIGURES.formatted("", "").length();
    this.charts =
        Sparklines.withWindowCovering(oldest, Instant.parse(report.at()), width, style.unicode());
  }

  /// Renders the charts, or returns an empty string if no member has measurements.
  static String render(TimingReport report, Style style) {
    return measurements(report)
        .flatMap(series -> series.points().stream())
        .map(Point::from)
        .min(Comparator.naturalOrder())
        .map(oldest -> new TimingCharts(report, style, Instant.parse(oldest)).draw())
        .orElse("");
  }

  private static Stream<Series> measurements(TimingReport report) {
    return Stream.of(report.roundTrips(), report.pauses(), report.fsyncs()).flatMap(List::stream);
  }

  private String draw() {
    text.append('\n');
    appendHeading("TIMEOUTS, each from 0 to its maximum", FIGURES.formatted("NOW", "MAX"));
    appendTimeoutChart("election", Timeouts::electionMillis);
    appendTimeoutChart("heartbeat", Timeouts::heartbeatMillis);
    List<Series> pairs = report.roundTrips();
    List<Series> slowest =
        pairs.stream()
            .sorted(Comparator.comparingDouble(pair -> -maxMillis(pair.points())))
            .limit(PAIRS_MAX)
            .toList();
    appendGroup(
        pairs.size() > PAIRS_MAX
            ? "ROUND TRIP, the slowest %d of %d pairs".formatted(PAIRS_MAX, pairs.size())
            : "ROUND TRIP",
        pairs.stream().filter(slowest::contains).toList());
    appendGroup("LONGEST PAUSE", report.pauses());
    appendGroup("LONGEST FSYNC", report.fsyncs());
    return text.repeat(' ', labelWidth).append(charts.renderAxis()).append('\n').toString();
  }

  private void appendTimeoutChart(String label, ToLongFunction<Timeouts> millis) {
    List<Epoch> epochs = report.epochs();
    List<Point> points = new ArrayList<>();
    for (int i = 0; i < epochs.size(); i++) {
      String end = i + 1 < epochs.size() ? epochs.get(i + 1).seenAt() : report.at();
      Epoch epoch = epochs.get(i);
      points.add(new Point(epoch.seenAt(), end, (double) millis.applyAsLong(epoch.timeouts())));
    }
    appendRow(label, points, Math.max(1, maxMillis(points)));
  }

  /// The charts of a group share their scale, so that the member that differs stands out.
  private void appendGroup(String title, List<Series> group) {
    if (group.isEmpty()) {
      return;
    }
    double top =
        group.stream()
            .mapToDouble(one -> maxMillis(one.points()))
            .reduce(TOP_MILLIS_MIN, Math::max);
    appendHeading(title + ", from 0 to " + Units.formatMillis(top), "");
    group.forEach(series -> appendRow(label(series), series.points(), top));
  }

  private void appendHeading(String title, String figures) {
    String line = padRight(title, labelWidth + charts.width()) + figures;
    text.append(style.colourize(Tone.HEADING, line.stripTrailing())).append('\n');
  }

  private void appendRow(String label, List<Point> points, double topMillis) {
    boolean current = !points.isEmpty() && charts.isCurrent(points.getLast());
    String figures =
        FIGURES.formatted(
            current ? formatMillis(points.getLast().millis()) : "-",
            points.isEmpty() ? "-" : formatMillis(maxMillis(points)));
    String line =
        padRight(INDENT + label, labelWidth) + charts.renderLine(points, topMillis) + figures;
    text.append(style.colourize(Tone.PLAIN, line)).append('\n');
  }

  private static String formatMillis(double millis) {
    return millis < 99_999 ? Units.formatMillis(millis) : Units.formatNumber(millis / 1000) + " s";
  }

  private String label(Series series) {
    return series.members().stream().map(this::truncateName).collect(Collectors.joining(" - "));
  }

  /// Truncates a long name at the start, because pod names differ in their suffix.
  private String truncateName(String name) {
    return name.length() <= nameMax ? name : ".." + name.substring(name.length() - nameMax + 2);
  }

  private static String padRight(String text, int width) {
    return text + " ".repeat(Math.max(0, width - text.length()));
  }

  private static double maxMillis(List<Point> points) {
    return points.stream().mapToDouble(Point::millis).max().orElse(0);
  }
}
