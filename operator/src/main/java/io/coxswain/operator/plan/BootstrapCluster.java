package io.coxswain.operator.plan;

import io.coxswain.operator.assess.membership.LastKnownList;
import io.coxswain.operator.assess.rollout.WantedVersion;
import io.coxswain.operator.certificate.Certificates;
import io.coxswain.operator.decision.Decision;
import io.coxswain.operator.decision.Rule;
import io.coxswain.operator.decision.Situation;
import io.coxswain.operator.decision.Step;
import io.coxswain.operator.event.Reason;
import io.coxswain.operator.plan.volume.Adoption;
import io.coxswain.operator.standby.BootstrapGate;
import io.coxswain.operator.view.ClusterView;
import io.coxswain.operator.view.GenesisView;
import io.coxswain.operator.view.StatefulSetView;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Bootstraps a cluster. The initial members are recorded in the status before any pod exists. They
/// then start together, and no later rule runs until all have joined.
///
/// Recording them first prevents a split brain. Otherwise two of three pods could elect a leader,
/// the user could scale to five, and the other three pods could start with a list of five and elect
/// a second leader.
final class BootstrapCluster implements Rule {
  private static final Duration RECHECK = Duration.ofSeconds(2);
  private static final Duration CERTIFICATES_RECHECK = Duration.ofMillis(200);

  @Override
  public Optional<Decision> evaluate(Situation situation) {
    ClusterView view = situation.view();
    List<String> initialMembers = Optional.ofNullable(view.status().genesis()).orElse(List.of());
    boolean imageless = view.statefulSet().isEmpty() && view.status().version() == null;
    if (initialMembers.isEmpty() || imageless) {
      return Optional.of(
          Adoption.planNextStep(view)
              .orElseGet(() -> recordInitialMembers(situation, initialMembers)));
    }
    if (view.statefulSet().isEmpty()) {
      int replicas = replicasNeeded(view, initialMembers);
      return Optional.of(
          Adoption.planNextStep(view)
              .or(() ->
                  RestartBootstrap.prepareForStatefulSet(
                      view, initialMembers, WantedVersion.initial(view, situation.settings())))
              .or(() -> awaitCertificates(view))
              .or(() -> BootstrapGate.check(view))
              .or(() -> checkFirstSite(view))
              .orElseGet(() ->
                  new Decision.Act(
                      new Step.CreateStatefulSet(replicas),
                      Reason.BOOTSTRAPPING,
                      replicas == 0
                          ? "creating the StatefulSet for the members that will join"
                          : "starting %d member%s".formatted(replicas, replicas == 1 ? "" : "s"))));
    }
    // A joining site has no initial members. It adds each one as a learner.
    if (view.bootstrapped() || view.spec().joinsSites()) {
      return Optional.empty();
    }
    StatefulSetView set = view.statefulSet().get();
    return Optional.of(
        RestartBootstrap.deleteIfOutdated(view, set)
            .or(() -> scaleUp(set, initialMembers.size()))
            .orElseGet(() -> awaitInitialMembers(view, initialMembers)));
  }

  /// Waits for the certificate Secrets, because the kubelet takes minutes to retry a failed mount.
  private static Optional<Decision> awaitCertificates(ClusterView view) {
    List<String> missing = Certificates.missingSecrets(view);
    return missing.isEmpty()
        ? Optional.empty()
        : AwaitCertificates.checkSources(view)
            .or(() ->
                Optional.of(
                    new Decision.Wait(
                        Reason.BOOTSTRAPPING,
                        "waiting for the certificate Secrets to be created: "
                            + String.join(", ", missing),
                        CERTIFICATES_RECHECK)));
  }

  /// The manifest of a first site looks the same when its Kubernetes cluster is rebuilt, while the
  /// other sites still run.
  private static Optional<Decision> checkFirstSite(ClusterView view) {
    boolean first = view.site().isPresent() && !view.spec().joinsSites();
    return first && view.isUnstarted() && !view.annotations().startsAnyway()
        ? Optional.of(
            new Decision.Blocked(
                Reason.FIRST_SITE_NOT_CONFIRMED,
                "spec.site has no join, so this site would start a new store. If other sites of the"
                    + " store exist, delete this StoreCluster and add the site again"
                    + " (docs/sites.md). If this is the first site, run: "
                    + view.names().startAnywayCommand(view.uid())))
        : Optional.empty();
  }

  /// Restores the replica count if the StatefulSet was scaled down during bootstrap.
  private static Optional<Decision> scaleUp(StatefulSetView set, int initialCount) {
    return set.replicas() >= initialCount
        ? Optional.empty()
        : Optional.of(
            new Decision.Act(
                new Step.ResizeStatefulSet(set, initialCount),
                Reason.BOOTSTRAPPING,
                "the StatefulSet has %d replicas for %d initial members; scaling it up"
                    .formatted(set.replicas(), initialCount)));
  }

  /// Later rules must not run, because the member list is incomplete until all initial members have
  /// joined.
  @Override
  public boolean stopsLaterRules() {
    return true;
  }

  private static Decision awaitInitialMembers(ClusterView view, List<String> initialMembers) {
    int wanted = view.spec().wantedReplicas();
    return new Decision.Wait(
        Reason.BOOTSTRAPPING,
        "waiting for the initial members %s to join%s"
            .formatted(
                String.join(", ", initialMembers),
                wanted == initialMembers.size() || view.spec().bringsData()
                    ? ""
                    : "; replicas: %d takes effect after that (if they cannot join, delete the StoreCluster and recreate it with replicas: %d)"
                        .formatted(wanted, wanted)),
        RECHECK);
  }

  private static Decision recordInitialMembers(Situation situation, List<String> initialMembers) {
    ClusterView view = situation.view();
    // Prefer the immutable ConfigMap, because a backup tool or a GitOps restore can lose the
    // status.
    List<String> genesis =
        initialMembers.isEmpty()
            ? view.genesis()
                .map(GenesisView::members)
                .filter(list -> !list.isEmpty())
                .orElseGet(() -> view.names().pods(initialMemberCount(view)))
            : initialMembers;
    return new Decision.Act(
        new Step.RecordInitialMembers(genesis, WantedVersion.initial(view, situation.settings())),
        Reason.BOOTSTRAPPING,
        view.spec().joinsSites()
            ? "preparing to join the other sites"
            : "bootstrapping the cluster with the initial members %s"
                .formatted(String.join(", ", genesis)));
  }

  private static int initialMemberCount(ClusterView view) {
    int before = Adoption.replicasNeeded(view);
    if (before > 0) {
      return before;
    }
    return view.spec().bringsData() ? 1 : Math.max(1, view.spec().wantedReplicas());
  }

  /// The replica count for a new StatefulSet. After bootstrap, it covers the last known member
  /// list.
  private static int replicasNeeded(ClusterView view, List<String> genesis) {
    if (view.spec().joinsSites()) {
      return Math.max(
          LastKnownList.replicasNeeded(view), view.names().replicasToInclude(view.pods().keySet()));
    }
    return view.bootstrapped()
        ? Math.max(LastKnownList.replicasNeeded(view), 1)
        // Pods that already exist are members adopted from an earlier StoreCluster.
        : Math.max(genesis.size(), view.names().replicasToInclude(view.pods().keySet()));
  }
}
