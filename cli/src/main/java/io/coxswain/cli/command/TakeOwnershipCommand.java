package io.coxswain.cli.command;

import io.coxswain.cli.cluster.KubernetesCluster;
import io.coxswain.crd.v1alpha1.StoreTaskSpec;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "take-ownership",
    description =
        "Let this site's spec set the users, limits, timing, quota and backups of all sites.")
final class TakeOwnershipCommand extends Subcommand {
  @Parameters(index = "0", paramLabel = "NAME", description = "Name of this site's StoreCluster.")
  String name = "";

  @Option(
      names = "--accept-differences",
      description =
          "Proceed although this site's auth, timing, store or backup settings differ from the"
              + " owner's.")
  boolean acceptDifferences;

  @Mixin Consent consent = new Consent();
  @Mixin Requests requests = new Requests();

  @Override
  public Integer call() throws IOException, InterruptedException {
    try (KubernetesCluster cluster = target().openKubernetes(name, "See docs/sites.md.")) {
      // This call throws if the cluster has no sites.
      var _ = Sites.of(cluster);
      if (acceptDifferences) {
        consent.require(
            terminal(),
            "This applies the settings of %s to all sites. Users that its spec lacks are deleted."
                .formatted(cluster.displayName()),
            cluster.names().name());
      }
      requests.submitTask(
          cluster,
          terminal(),
          "take-ownership",
          StoreTaskSpec.takeOwnership(cluster.names().name(), acceptDifferences ? true : null));
    }
    return 0;
  }
}
