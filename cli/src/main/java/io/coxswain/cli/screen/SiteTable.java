package io.coxswain.cli.screen;

import io.coxswain.cli.report.SitesReport;
import io.coxswain.cli.screen.Style.Tone;
import io.coxswain.client.report.SiteSummary;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/// One row for each site, with its round trips to the others.
final class SiteTable {
  private SiteTable() {}

  static String render(SitesReport report, Style style) {
    List<String> headings =
        new ArrayList<>(List.of("SITE", "ROLE", "MEMBERS", "WRITES/S", "IF LEADER"));
    report.sites().forEach(to -> headings.add("to " + to.name()));
    Table table = new Table(headings);
    for (SiteSummary site : report.sites()) {
      List<String> cells =
          new ArrayList<>(
              List.of(
                  site.name(),
                  Objects.requireNonNullElse(site.role(), ""),
                  String.join(", ", site.members()),
                  site.writesPerSecond() == null ? "?" : Units.formatNumber(site.writesPerSecond()),
                  site.expectedWriteMillis() == null
                      ? "-"
                      : Units.formatMillis(site.expectedWriteMillis())));
      report.sites().forEach(to -> cells.add(roundTrip(site, to)));
      table.add(Tone.PLAIN, cells);
    }
    return "\n" + table.renderToFit(style, List.of("MEMBERS", "WRITES/S"));
  }

  private static String roundTrip(SiteSummary from, SiteSummary to) {
    return Optional.ofNullable(from.roundTripMillis().get(to.name()))
        .map(Units::formatMillis)
        .orElse(from.equals(to) ? "·" : "?");
  }
}
