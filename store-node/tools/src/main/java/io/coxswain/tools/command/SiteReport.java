package io.coxswain.tools.command;

import static java.util.stream.Collectors.joining;

import io.coxswain.api.admin.DescribeResponse;
import io.coxswain.api.etcd.Member;
import io.coxswain.api.site.Placement;
import io.coxswain.api.site.SiteMeasurement;
import io.coxswain.client.SiteLayout;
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
          placement.getSitesList().stream()
              .filter(measured -> measured.getName().equals(site))
              .forEach(measured -> lines.addAll(describe(measured)));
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
    String name = member.getName().isEmpty() ? Long.toHexString(member.getID()) : member.getName();
    return notes.isEmpty() ? name : "%s (%s)".formatted(name, String.join(", ", notes));
  }

  private static List<String> describe(SiteMeasurement site) {
    if (site.getDistancesCount() == 0) {
      return List.of("    no connection to the other sites");
    }
    String distances =
        site.getDistancesList().stream()
            .map(to -> "%s %d ms".formatted(to.getSite(), Math.round(to.getRoundTripMillis())))
            .collect(joining(", "));
    String expected =
        site.hasExpectedWriteMillis()
            ? "with the leader here, the cluster's writes take %d ms"
                .formatted(Math.round(site.getExpectedWriteMillis()))
            : "not a candidate for the leader";
    return List.of(
        "    round trips: " + distances,
        String.format(Locale.ROOT, "    %.1f writes/s; %s", site.getWritesPerSecond(), expected));
  }
}
