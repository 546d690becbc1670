package io.coxswain.cli.command;

import io.coxswain.cli.cluster.KubernetesCluster;
import io.coxswain.crd.v1alpha1.StoreTaskSpec;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
    name = "end-turn",
    description =
        "End the turn of a site whose operator is down, so that others can restart members.")
final class EndTurnCommand extends Subcommand {
  @Parameters(index = "0", paramLabel = "NAME", description = "Name of this site's StoreCluster.")
  String name = "";

  @Parameters(index = "1", paramLabel = "SITE", description = "The site that holds the turn.")
  String site = "";

  @Mixin Consent consent = new Consent();
  @Mixin Requests requests = new Requests();

  @Override
  public Integer call() throws IOException, InterruptedException {
    try (KubernetesCluster cluster = target().openKubernetes(name, "See docs/sites.md.")) {
      Sites sites = Sites.of(cluster);
      sites.requireOtherSite(site, "Its operator ends the turn when its members are back.");
      consent.require(
          terminal(),
          "This lets other sites stop a voter. If %s also stops one, the cluster can lose its quorum. Make sure that its operator is down and that no node is drained there."
              .formatted(site),
          site);
      requests.submitTask(
          cluster, terminal(), "end-turn", StoreTaskSpec.endTurn(cluster.names().name(), site));
    }
    return 0;
  }
}
