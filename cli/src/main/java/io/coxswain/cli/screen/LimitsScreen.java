package io.coxswain.cli.screen;

import io.coxswain.cli.report.LimitsReport;
import io.coxswain.cli.report.LimitsReport.Row;
import io.coxswain.cli.report.LimitsReport.Usage;
import io.coxswain.cli.screen.Style.Tone;
import java.util.Comparator;
import java.util.List;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The screen of `limits`, and the table of tenants in `top`.
public final class LimitsScreen {
  /// The threshold of the alert `CoxswainTenantNearLimit`.
  private static final double NEARLY_FULL = 0.8;

  private LimitsScreen() {}

  public static String render(LimitsReport report, Style style) {
    String tables =
        report.tenants().isEmpty()
            ? "No limits are set. See docs/tenants.md.\n"
            : tenantTable(report.tenants(), style) + "\n" + usageTable(report.tenants(), style);
    return tables + missingMemberWarnings(report, style);
  }

  /// Renders the tenant section of `top`, which has no table if there are no tenants.
  static String renderSection(LimitsReport report, Style style) {
    return (report.tenants().isEmpty() ? "" : "\n" + usageTable(report.tenants(), style))
        + missingMemberWarnings(report, style);
  }

  private static String missingMemberWarnings(LimitsReport report, Style style) {
    return report.missing().stream()
        .map(member -> style.wrapText("Limits not read: ", Tone.WARNING, member))
        .collect(Collectors.joining());
  }

  private static String tenantTable(List<Row> tenants, Style style) {
    Table table = new Table(List.of("TENANT", "WEIGHT", "USERS", "PREFIXES"));
    for (Row tenant : tenants) {
      table.add(
          Tone.PLAIN,
          List.of(
              tenant.name(),
              String.valueOf(tenant.weight()),
              String.join(", ", tenant.users()),
              tenant.prefixes().stream()
                  .map(prefix -> prefix.isEmpty() ? "(all keys)" : prefix)
                  .collect(Collectors.joining(", "))));
    }
    return table.render(style);
  }

  private static String usageTable(List<Row> tenants, Style style) {
    Table table =
        new Table(
            List.of(
                "TENANT",
                "MODE",
                "BYTES",
                "HISTORY",
                "KEYS",
                "LEASES",
                "WATCHERS",
                "REJECTED",
                "WOULD REJECT"));
    tenants.stream()
        .sorted(Comparator.comparingDouble(LimitsScreen::highestUsageRatio).reversed())
        .forEach(tenant ->
            table.add(
                highestUsageRatio(tenant) > NEARLY_FULL ? Tone.WARNING : Tone.PLAIN,
                usageCells(tenant)));
    return table.renderToFit(style, List.of("HISTORY"));
  }

  private static List<String> usageCells(Row tenant) {
    LongFunction<String> size = bytes -> Units.formatBytes((double) bytes);
    boolean hasPrefixes = !tenant.prefixes().isEmpty();
    boolean hasUsers = !tenant.users().isEmpty();
    long wouldReject = resourceUsages(tenant).mapToLong(Usage::wouldReject).sum();
    return List.of(
        tenant.name(),
        tenant.mode(),
        hasPrefixes
            ? formatUsage(tenant.bytes(), size) + (tenant.counting() ? " (counting)" : "")
            : "-",
        hasPrefixes ? size.apply(tenant.historyBytes()) : "-",
        hasPrefixes ? formatUsage(tenant.keys(), Long::toString) : "-",
        hasUsers ? formatUsage(tenant.leases(), Long::toString) : "-",
        hasUsers ? formatUsage(tenant.watchers(), Long::toString) : "-",
        String.valueOf(resourceUsages(tenant).mapToLong(Usage::rejected).sum()),
        wouldReject == 0 ? "" : String.valueOf(wouldReject));
  }

  private static String formatUsage(Usage usage, LongFunction<String> format) {
    return format.apply(usage.used())
        + (usage.limit() == 0 ? "" : "/" + format.apply(usage.limit()));
  }

  private static double highestUsageRatio(Row tenant) {
    return resourceUsages(tenant)
        .filter(usage -> usage.limit() > 0)
        .mapToDouble(usage -> (double) usage.used() / usage.limit())
        .max()
        .orElse(0);
  }

  private static Stream<Usage> resourceUsages(Row tenant) {
    return Stream.of(
        tenant.bytes(), tenant.keys(), tenant.leases(), tenant.watchers(), tenant.keyMemory());
  }
}
