package io.coxswain.cli.screen;

import io.coxswain.cli.report.Overview;
import io.coxswain.cli.report.Overview.Row;
import io.coxswain.cli.screen.Style.Tone;
import java.util.List;
import java.util.Locale;

/// The screen of `status --all-namespaces`: a table, followed by the status message of each cluster
/// whose reason is not `Reconciled`.
public final class OverviewScreen {
  private OverviewScreen() {}

  public static String render(Overview overview, Style style) {
    if (overview.clusters().isEmpty()) {
      return "No StoreClusters found.\n";
    }
    Table table = new Table(List.of("NAMESPACE", "NAME", "READY", "LEADER", "STATE", "STATUS"));
    StringBuilder messages = new StringBuilder();
    for (Row row : overview.clusters()) {
      String state = row.state().name().toLowerCase(Locale.ROOT);
      table.add(
          severityTone(row),
          List.of(row.namespace(), row.name(), row.ready(), row.leader(), state, row.reason()));
      if (!row.reason().equals("Reconciled")) {
        messages
            .append('\n')
            .append(style.wrapText("", severityTone(row), row.namespace() + "/" + row.name()))
            .append(style.wrapText("  ", row.message()));
      }
    }
    return table.renderToFit(style, List.of("LEADER")) + messages;
  }

  private static Tone severityTone(Row row) {
    return switch (row.state()) {
      case UNAVAILABLE, STALLED -> Tone.BAD;
      case DEGRADED -> Tone.WARNING;
      case RECONCILING, READY -> Tone.PLAIN;
    };
  }
}
