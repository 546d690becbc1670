package io.coxswain.cli.command;

import io.coxswain.cli.cluster.KubernetesCluster;
import io.coxswain.crd.v1alpha1.StoreTaskSpec;
import java.io.IOException;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
    name = "give-up-site",
    description = "Remove the members of a permanently lost site, and stop trusting its CAs.")
final class GiveUpSiteCommand extends Subcommand {
  @Parameters(index = "0", paramLabel = "NAME", description = "Name of this site's StoreCluster.")
  String name = "";

  @Parameters(index = "1", paramLabel = "SITE", description = "The lost site.")
  String site = "";

  @Mixin Consent consent = new Consent();
  @Mixin Requests requests = new Requests();

  @Override
  public Integer call() throws IOException, InterruptedException {
    try (KubernetesCluster cluster = target().openKubernetes(name, "See docs/sites.md.")) {
      Sites sites = Sites.of(cluster);
      sites.requireOtherSite(site, "To remove its members, set spec.site.leave.");
      List<String> members = sites.membersOf(site);
      consent.require(
          terminal(),
          "This permanently removes the site %s (%s) from the cluster. Its StoreCluster cannot rejoin. If the site is only cut off, wait for it instead."
              .formatted(site, members.isEmpty() ? "no known members" : String.join(", ", members)),
          site);
      requests.submitTask(
          cluster,
          terminal(),
          "give-up-site",
          StoreTaskSpec.giveUpSite(cluster.names().name(), site));
    }
    return 0;
  }
}
