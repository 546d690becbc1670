package io.coxswain.tools.command;

import static java.util.stream.Collectors.joining;

import io.coxswain.api.admin.DescribeResponse;
import io.coxswain.api.etcd.Member;
import io.coxswain.api.site.Placement;
import io.coxswain.client.report.SiteLayout;
import io.coxswain.client.report.SiteSummary;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/// Formats the sites of a cluster for the output of `diagnose`.
final class SiteReport {
  private final DescribeResponse described;
  private final Placement placement;
  private final SiteLayout layout;

  private SiteReport(DescribeResponse described) {
    this.described = described;
    this.placement = described.getAssessment().getPlacement();
    this.layout = new SiteLayout(described.getMembership());
  }

  /// Returns no lines if no member has a site. The lines contain untrusted member names, so the
  /// caller must sanitize them.
  static List<String> lines(DescribeResponse described) {
    return described.getMembership().getSitesCount() == 0
        ? List.of()
        : new SiteReport(described).lines();
  }

  private List<String> lines() {
    List<String> lines = new ArrayList<>(List.of("sites:    " + layout.describeFaultTolerance()));
    layout
        .votersBySite()
        .forEach((site, members) -> {
          lines.add(
              "  %s: %s"
                  .formatted(
                      site.isEmpty() ? "no --site" : site,
                      members.stream().map(this::describe).sorted().collect(joining(", "))));
          lines.addAll(describe(SiteSummary.of(site, layout, placement)));
        });
    if (!placement.getTarget().isEmpty()) {
      lines.add(
          "  the leader will move to %s if it stays the better site"
              .formatted(placement.getTarget()));
    }
    return lines;
  }

  private String describe(Member member) {
    List<String> notes = new ArrayList<>();
    if (member.getID() == described.getRaft().getLeaderId()) {
      notes.add("leader");
    }
    switch (layout.siteOf(member.getID()).getRole()) {
      case PREFERRED -> notes.add("preferred");
      case TIE_BREAKER -> notes.add("tie-breaker");
      case FULL, UNRECOGNIZED -> {}
    }
    String name = SiteLayout.nameOf(member);
    return notes.isEmpty() ? name : "%s (%s)".formatted(name, String.join(", ", notes));
  }

  private static List<String> describe(SiteSummary site) {
    if (site.writesPerSecond() == null) {
      return List.of();
    }
    if (site.roundTripMillis().isEmpty()) {
      return List.of("    no connection to the other sites");
    }
    String distances =
        site.roundTripMillis().entrySet().stream()
            .map(to -> "%s %d ms".formatted(to.getKey(), Math.round(to.getValue())))
            .collect(joining(", "));
    String expected =
        site.expectedWriteMillis() != null
            ? "with the leader here, the cluster's writes take %d ms"
                .formatted(Math.round(site.expectedWriteMillis()))
            : "not a candidate for the leader";
    return List.of(
        "    round trips: " + distances,
        String.format(Locale.ROOT, "    %.1f writes/s; %s", site.writesPerSecond(), expected));
  }
}
