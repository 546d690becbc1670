package io.coxswain.operator.status;

import io.coxswain.operator.assess.Sites;
import io.coxswain.operator.assess.membership.Health;
import io.coxswain.operator.assess.membership.QuorumMath;
import io.coxswain.operator.event.Reason;
import io.coxswain.operator.storeclient.MemberReport;
import io.coxswain.operator.view.ClusterView;
import io.coxswain.operator.view.NodeView;
import io.coxswain.operator.view.PodView;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/// `TopologyHealthy`: does the quorum survive the loss of any one site, node and zone?
final class TopologyHealthyCheck implements ConditionCheck {
  /// The number of zones needed to survive the loss of any one zone. With fewer, one zone always
  /// holds so many voters that the quorum depends on it.
  private static final int ZONES_NEEDED = 3;

  @Override
  public String type() {
    return "TopologyHealthy";
  }

  @Override
  public Finding check(StatusInput input) {
    ClusterView view = input.view();
    List<PodView> voters =
        view.membersByPod().entrySet().stream()
            .filter(member -> !member.getValue().learner())
            .flatMap(member -> Optional.ofNullable(view.pods().get(member.getKey())).stream())
            .filter(pod -> pod.node().isPresent())
            .toList();
    int all = input.health().map(Health::voterCount).orElse(0);
    if (voters.isEmpty()) {
      return Finding.unknown(Reason.PLACES_UNKNOWN, "the nodes of the voters are unknown");
    }
    if (all == 1) {
      return Finding.ofTrue(Reason.MEMBERS_SPREAD, "a one-member cluster runs on one node");
    }
    Function<PodView, Optional<String>> zone =
        pod -> pod.node().map(node -> view.nodes().get(node)).flatMap(NodeView::zone);
    boolean zonesKnown = voters.stream().map(zone).allMatch(Optional::isPresent);
    return describeCriticalFailureDomains("site", votersBySite(view), all)
        .map(sites -> Finding.ofFalse(Reason.SITE_HOLDS_QUORUM, sites))
        .or(() ->
            describeCriticalFailureDomains("node", voters, all, PodView::node)
                .map(nodes -> Finding.ofFalse(Reason.NODE_HOLDS_QUORUM, nodes)))
        .or(() ->
            describeCriticalFailureDomains("zone", voters, all, zone)
                .map(zones ->
                    Finding.ofFalse(Reason.ZONE_HOLDS_QUORUM, zones + describeTooFewZones(view))))
        .orElseGet(() -> membersSpreadFinding(view, zonesKnown));
  }

  /// The voters' names by site; empty for a single-site cluster.
  private static Map<String, List<String>> votersBySite(ClusterView view) {
    return view.membership().filter(_ -> !Sites.remoteMembers(view).isEmpty()).stream()
        .flatMap(list -> list.members().stream())
        .filter(member -> !member.learner() && !member.site().getName().isEmpty())
        .sorted(Comparator.comparing(MemberReport.Listed::name))
        .collect(
            Collectors.groupingBy(
                member -> member.site().getName(),
                TreeMap::new,
                Collectors.mapping(MemberReport.Listed::name, Collectors.toList())));
  }

  private static Finding membersSpreadFinding(ClusterView view, boolean zonesKnown) {
    if (!Sites.remoteMembers(view).isEmpty()) {
      return Finding.ofTrue(Reason.MEMBERS_SPREAD, "the quorum survives the loss of any one site");
    }
    String unchecked =
        view.nodes().isEmpty()
            ? "the operator cannot read nodes"
            : "a voter's node has no zone label";
    return Finding.ofTrue(
        Reason.MEMBERS_SPREAD,
        "the quorum survives the loss of any one node"
            + (zonesKnown ? " or zone" : "; zones are not checked because " + unchecked));
  }

  private static String describeTooFewZones(ClusterView view) {
    long zones = view.nodes().values().stream().flatMap(n -> n.zone().stream()).distinct().count();
    return zones < ZONES_NEEDED
        ? "; surviving the loss of any zone takes three zones, and the nodes are in " + zones
        : "";
  }

  /// Names each node or zone that the quorum depends on; empty if there is none.
  private static Optional<String> describeCriticalFailureDomains(
      String kind,
      List<PodView> voters,
      int voterCount,
      Function<PodView, Optional<String>> place) {
    Map<String, List<String>> podsByPlace = new TreeMap<>();
    for (PodView pod : voters) {
      place
          .apply(pod)
          .ifPresent(
              name -> podsByPlace.computeIfAbsent(name, _ -> new ArrayList<>()).add(pod.name()));
    }
    return describeCriticalFailureDomains(kind, podsByPlace, voterCount);
  }

  private static Optional<String> describeCriticalFailureDomains(
      String kind, Map<String, List<String>> podsByPlace, int voterCount) {
    podsByPlace
        .values()
        .removeIf(
            pods -> voterCount == 0 || QuorumMath.canCommit(voterCount, voterCount - pods.size()));
    if (podsByPlace.isEmpty()) {
      return Optional.empty();
    }
    String places =
        podsByPlace.entrySet().stream()
            .map(there ->
                "%s %s hosts %s (%d of %d voters)"
                    .formatted(
                        kind,
                        there.getKey(),
                        String.join(", ", there.getValue()),
                        there.getValue().size(),
                        voterCount))
            .collect(Collectors.joining(" and "));
    return Optional.of(
        "%s; if %s fails, the cluster loses its quorum"
            .formatted(places, podsByPlace.size() == 1 ? "it" : "either"));
  }
}
