package io.coxswain.operator.operation;

import io.coxswain.crd.v1alpha1.LeadershipSpec;
import io.coxswain.operator.assess.membership.SickMembers;
import io.coxswain.operator.decision.Situation;
import io.coxswain.operator.storeclient.MemberId;
import io.coxswain.operator.storeclient.Tuning;
import io.coxswain.operator.view.ClusterView;
import io.coxswain.operator.view.NodeView;
import io.coxswain.operator.view.PodView;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Ranks members as leader candidates by their objections: the reasons why each should not lead.
public final class LeaderChoice {
  /// A reason why a member should not lead. The constants are in descending order of weight.
  public enum Objection {
    UNFIT(
        8,
        "the diagnosis marks %s as ineligible to lead",
        "fix the finding in status.timing.findings"),
    CORDONED(4, "the node of %s is cordoned or being drained", "uncordon it"),
    AVOIDED(2, "%s matches spec.leadership.avoid", "change spec.leadership"),
    ELSEWHERE(1, "%s is outside spec.leadership.preferredZones", "change spec.leadership");

    private final int weight;
    private final String template;
    private final String remedy;

    Objection(int weight, String template, String remedy) {
      this.weight = weight;
      this.template = template;
      this.remedy = remedy;
    }

    /// How the user can remove this objection.
    public String remedy() {
      return remedy;
    }

    public String describe(String pod) {
      return template.formatted(pod);
    }
  }

  private LeaderChoice() {}

  /// All objections to a pod's member as the leader.
  public static Set<Objection> objectionsTo(Situation situation, String pod) {
    ClusterView view = situation.view();
    LeadershipSpec wanted = view.spec().wantedLeadership();
    Optional<NodeView> node =
        Optional.ofNullable(view.pods().get(pod))
            .flatMap(PodView::node)
            .map(name -> view.nodes().get(name));
    Set<Objection> found = EnumSet.noneOf(Objection.class);
    List<MemberId> unfit =
        view.confirmedLeader()
            .flatMap(leader -> leader.report().tuning())
            .map(Tuning::unfit)
            .orElse(List.of());
    if (Stream.concat(unfit.stream(), SickMembers.ineligibleToLead(view).stream())
        .map(situation::podOf)
        .anyMatch(pod::equals)) {
      found.add(Objection.UNFIT);
    }
    if (node.filter(NodeView::cordoned).isPresent()) {
      found.add(Objection.CORDONED);
    }
    Optional<String> zone = node.flatMap(NodeView::zone);
    if (wanted.avoids(pod)
        || node.map(NodeView::name).filter(wanted::avoids).isPresent()
        || zone.filter(wanted::avoids).isPresent()) {
      found.add(Objection.AVOIDED);
    }
    if (!wanted.prefers(zone)) {
      found.add(Objection.ELSEWHERE);
    }
    return found;
  }

  /// The reason to move leadership to `other`: the strongest objection that applies to the leader
  /// but not to `other`. Empty unless `other` is the better candidate overall.
  public static Optional<Objection> reasonToMove(Situation situation, String leader, String other) {
    Set<Objection> here = objectionsTo(situation, leader);
    Set<Objection> there = objectionsTo(situation, other);
    return here.stream()
        .filter(objection -> !there.contains(objection))
        .findFirst()
        .filter(_ -> weight(there) < weight(here));
  }

  /// The total weight, where higher is worse. Each objection outweighs all later ones combined.
  static int weight(Set<Objection> objections) {
    return objections.stream().mapToInt(objection -> objection.weight).sum();
  }
}
