package io.coxswain.cli.screen;

import io.coxswain.cli.report.UsageReport;
import io.coxswain.cli.report.UsageReport.Load;
import io.coxswain.cli.report.UsageReport.Size;
import io.coxswain.cli.screen.Style.Tone;
import java.util.List;
import java.util.stream.Collectors;

/// The screen of `top`.
public final class TopScreen {
  private TopScreen() {}

  public static String render(UsageReport report, Style style) {
    String traffic =
        report.clients().isEmpty()
            ? "No requests or watchers were seen during the sample.\n"
            : loadTable("BUSIEST PREFIXES", report.prefixes(), style)
                + "\n"
                + loadTable("BUSIEST CLIENTS", report.clients(), style);
    String sizes =
        report.keys() == 0
            ? "There are no keys.\n"
            : "%s\n%s\n%d keys use %s, excluding history.\n"
                .formatted(
                    sizeTable("LARGEST PREFIXES", report.largestPrefixes(), true, style),
                    sizeTable("LARGEST KEYS", report.largestKeys(), false, style),
                    report.keys(),
                    Units.formatBytes((double) report.bytes()));
    return traffic
        + "\n"
        + sizes
        + LimitsScreen.renderSection(report.limits(), style)
        + report.missing().stream()
            .map(member -> style.wrapText("Not sampled: ", Tone.WARNING, member))
            .collect(Collectors.joining());
  }

  private static String loadTable(String heading, List<Load> loads, Style style) {
    Table table =
        new Table(List.of(heading, "READS/S", "WRITES/S", "OTHER/S", "IN/S", "OUT/S", "WATCHERS"));
    for (Load load : loads) {
      table.add(
          load.watchersBehind() == 0 ? Tone.PLAIN : Tone.WARNING,
          List.of(
              load.name(),
              Units.formatNumber(load.reads()),
              Units.formatNumber(load.writes()),
              Units.formatNumber(load.otherCalls()),
              Units.formatBytes(load.bytesIn()),
              Units.formatBytes(load.bytesOut()),
              load.watchers()
                  + (load.watchersBehind() == 0 ? "" : ", " + load.watchersBehind() + " behind")));
    }
    return table.render(style);
  }

  private static String sizeTable(
      String heading, List<Size> sizes, boolean showKeyCount, Style style) {
    Table table = new Table(List.of(heading, "SIZE", "KEYS"));
    for (Size size : sizes) {
      table.add(
          Tone.PLAIN,
          List.of(
              size.name(),
              Units.formatBytes((double) size.bytes()),
              showKeyCount ? String.valueOf(size.keys()) : ""));
    }
    return table.render(style);
  }
}
