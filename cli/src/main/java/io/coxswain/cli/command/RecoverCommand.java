package io.coxswain.cli.command;

import io.coxswain.cli.cluster.KubernetesCluster;
import io.coxswain.cli.cluster.UserError;
import io.coxswain.crd.v1alpha1.Condition;
import io.coxswain.crd.v1alpha1.StoreCluster;
import io.coxswain.crd.v1alpha1.StoreTask;
import io.coxswain.crd.v1alpha1.StoreTaskSpec;
import io.coxswain.operator.event.Reason;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "recover",
    description =
        "Recover a permanently lost quorum from one surviving member, and wait until all members"
            + " are back. Run it again to continue after an interruption.")
final class RecoverCommand extends Subcommand {
  @Parameters(index = "0", paramLabel = "NAME", description = NAME)
  String name = "";

  @Option(
      names = "--survivor",
      paramLabel = "MEMBER",
      description = "The member to recover from. Default: the one with the most recent Raft log.")
  @Nullable String survivor;

  @Option(
      names = "--abandon-sites",
      split = ",",
      paramLabel = "SITE",
      description = "All other sites, to confirm that their members are stopped permanently.")
  List<String> abandonSites = new ArrayList<>();

  @Option(
      names = "--delete-old-volumes",
      description =
          "Do not ask before deleting the PVCs of lost members that still hold data. --yes does"
              + " not cover them.")
  boolean deleteOldVolumes;

  @Option(
      names = "--wait-minutes",
      paramLabel = "N",
      description = "How long to wait for new members after the quorum is back. Default: 30.")
  int waitMinutes = 30;

  @Mixin Consent consent = new Consent();
  @Mixin Requests requests = new Requests();

  @Override
  public Integer call() throws IOException, InterruptedException {
    if (waitMinutes < 0) {
      throw new UserError("--wait-minutes must not be negative.");
    }
    try (KubernetesCluster cluster =
        target().openKubernetes(name, "Follow docs/runbooks/quorum-lost.md.")) {
      recoverQuorum(cluster);
      if (!requests.noWait) {
        new Rejoin(cluster, terminal(), deleteOldVolumes).await(Duration.ofMinutes(waitMinutes));
      }
    }
    return 0;
  }

  /// Starts the recovery, or resumes waiting for one that an earlier run has started.
  private void recoverQuorum(KubernetesCluster cluster) throws IOException, InterruptedException {
    StoreCluster resource = cluster.fetchStoreCluster();
    Requests.requireMembers(cluster, survivor == null ? List.of() : List.of(survivor));
    Optional<StoreTask> open = findUnfinishedTask(cluster);
    if (open.isPresent()) {
      requests.resumeWaiting(cluster, terminal(), open.get());
    } else if (hasNoLeader(resource)) {
      requireOtherSitesAbandoned(cluster, resource);
      consent.require(
          terminal(),
          "This makes %s the only member of %s. Writes that only the other members had are permanently lost. If those members can start again with their data, start them instead."
              .formatted(
                  survivor == null ? "the surviving member with the most recent data" : survivor,
                  cluster.displayName()),
          cluster.names().name());
      requests.submitTask(
          cluster,
          terminal(),
          "recover",
          StoreTaskSpec.recoverQuorum(
              cluster.names().name(), survivor, abandonSites.isEmpty() ? null : abandonSites));
    } else if (Rejoin.findConditionWithReason(resource, "DataLossPossible", Reason.QUORUM_RECOVERED)
        .isEmpty()) {
      throw new UserError(
          "%s has not lost its quorum: %s. Run kubectl coxswain diagnose %s -n %s.",
          cluster.displayName(),
          KubernetesCluster.condition(resource, "Available")
              .map(Condition::message)
              .orElse("the operator has not reported on it yet"),
          cluster.names().name(),
          cluster.names().namespace());
    }
  }

  private void requireOtherSitesAbandoned(KubernetesCluster cluster, StoreCluster resource) {
    if (abandonSites.isEmpty() && Sites.members(resource).isEmpty()) {
      return;
    }
    Sites sites = Sites.of(cluster);
    abandonSites.forEach(site -> sites.requireOtherSite(site, "Remove it from --abandon-sites."));
    if (!abandonSites.containsAll(sites.otherSites())) {
      throw new UserError(
          "%s has members in other sites. If they are only cut off, a recovery creates a second"
              + " cluster. Stop them permanently, then add --abandon-sites %s.",
          cluster.displayName(), String.join(",", sites.otherSites()));
    }
    if (!abandonSites.isEmpty()) {
      terminal()
          .printProgress(
              "If members still run in %s, this creates a second cluster."
                  .formatted(String.join(" or ", abandonSites)));
    }
  }

  private Optional<StoreTask> findUnfinishedTask(KubernetesCluster cluster) {
    for (StoreTask task : cluster.tasks()) {
      StoreTaskSpec.RecoverQuorum requested = task.getSpec().recoverQuorum();
      if (requested == null || Requests.isFinished(task)) {
        continue;
      }
      if (survivor != null && !survivor.equals(requested.survivor())) {
        throw new UserError(
            "a recovery without --survivor %s is in progress. To cancel it: kubectl delete"
                + " storetask %s -n %s",
            survivor, task.getMetadata().getName(), cluster.names().namespace());
      }
      return Optional.of(task);
    }
    return Optional.empty();
  }

  /// A coarse check for a lost quorum. The operator runs the exact safety checks.
  private static boolean hasNoLeader(StoreCluster resource) {
    return Stream.of(Reason.QUORUM_LOST, Reason.NO_LEADER, Reason.UNREACHABLE)
        .anyMatch(
            reason -> Rejoin.findConditionWithReason(resource, "Available", reason).isPresent());
  }
}
