package io.coxswain.client.report;

import io.coxswain.api.etcd.Member;
import io.coxswain.api.site.Placement;
import io.coxswain.api.site.SiteMeasurement;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// One site and its measurements. A null component is unknown or does not apply.
///
/// @param roundTripMillis the round-trip time to each reachable site, by site name
/// @param expectedWriteMillis the cluster's mean write latency if the leader were in this site
public record SiteSummary(
    String name,
    @Nullable String role,
    List<String> members,
    Map<String, Double> roundTripMillis,
    @Nullable Double writesPerSecond,
    @Nullable Double expectedWriteMillis) {
  public static SiteSummary of(String name, SiteLayout layout, Placement placement) {
    List<Member> members =
        layout.membership().getMembersList().stream()
            .filter(member -> layout.siteOf(member.getID()).getName().equals(name))
            .toList();
    Optional<SiteMeasurement> measured =
        placement.getSitesList().stream().filter(one -> one.getName().equals(name)).findFirst();
    Map<String, Double> roundTrips = new TreeMap<>();
    measured.stream()
        .flatMap(one -> one.getDistancesList().stream())
        .forEach(to -> roundTrips.put(to.getSite(), to.getRoundTripMillis()));
    return new SiteSummary(
        name,
        members.stream()
            .map(member -> layout.siteOf(member.getID()).getRole().name())
            .map(role -> role.toLowerCase(Locale.ROOT).replace('_', '-'))
            .distinct()
            .sorted()
            .collect(Collectors.joining(", ")),
        members.stream().map(SiteLayout::nameOf).sorted().toList(),
        roundTrips,
        measured.map(SiteMeasurement::getWritesPerSecond).orElse(null),
        measured
            .filter(SiteMeasurement::hasExpectedWriteMillis)
            .map(SiteMeasurement::getExpectedWriteMillis)
            .orElse(null));
  }
}
