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

  public static String of(UsageReport report, Style style) {
    String traffic =
        report.clients().isEmpty()
            ? "No requests or watchers were seen during the sample.\n"
            : loads("BUSIEST PREFIXES", report.prefixes(), style)
                + "\n"
                + loads("BUSIEST CLIENTS", report.clients(), style);
    String sizes =
        report.keys() == 0
            ? "There are no keys.\n"
            : "%s\n%s\n%d keys use %s, excluding history.\n"
                .formatted(
                    sizes("LARGEST PREFIXES", report.largestPrefixes(), true, style),
                    sizes("LARGEST KEYS", report.largestKeys(), false, style),
                    report.keys(),
                    Units.bytes((double) report.bytes()));
    return traffic
        + "\n"
        + sizes
        + LimitsScreen.section(report.limits(), style)
        + report.missing().stream()
            .map(member -> style.wrapped("Not sampled: ", Tone.WARNING, member))
            .collect(Collectors.joining());
  }

  private static String loads(String heading, List<Load> loads, Style style) {
    Table table =
        new Table(List.of(heading, "READS/S", "WRITES/S", "OTHER/S", "IN/S", "OUT/S", "WATCHERS"));
    for (Load load : loads) {
      table.add(
          load.watchersBehind() == 0 ? Tone.PLAIN : Tone.WARNING,
          List.of(
              load.name(),
              Units.number(load.reads()),
              Units.number(load.writes()),
              Units.number(load.otherCalls()),
              Units.bytes(load.bytesIn()),
              Units.bytes(load.bytesOut()),
              load.watchers()
                  + (load.watchersBehind() == 0 ? "" : ", " + load.watchersBehind() + " behind")));
    }
    return table.text(style);
  }

  private static String sizes(String heading, List<Size> sizes, boolean counted, Style style) {
    Table table = new Table(List.of(heading, "SIZE", "KEYS"));
    for (Size size : sizes) {
      table.add(
          Tone.PLAIN,
          List.of(
              size.name(),
              Units.bytes((double) size.bytes()),
              counted ? String.valueOf(size.keys()) : ""));
    }
    return table.text(style);
  }
}
