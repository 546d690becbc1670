package io.coxswain.cli.command;

import io.coxswain.cli.cluster.KubernetesCluster;
import io.coxswain.cli.cluster.UserError;
import io.coxswain.crd.v1alpha1.StoreCluster;
import io.coxswain.crd.v1alpha1.StoreTaskSpec;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
    name = "fence",
    description = "If both clusters of a pair are primaries, make this one reject writes.")
final class FenceCommand extends Subcommand {

  @Parameters(
      index = "0",
      paramLabel = "NAME",
      description = "Name of the StoreCluster whose data you give up.")
  String name = "";

  @Mixin Consent consent = new Consent();
  @Mixin Requests requests = new Requests();

  @Override
  public Integer call() throws IOException, InterruptedException {
    try (KubernetesCluster cluster =
        target()
            .openKubernetes(
                name, "Use coxswain-store standby fence instead; see docs/standby.md.")) {
      StoreCluster resource = cluster.fetchStoreCluster();
      String clusterId = KubernetesCluster.status(resource).clusterId();
      if (resource.getSpec().standby() == null || clusterId == null) {
        throw new UserError(
            "%s is not a running cluster with spec.standby. See docs/standby.md.",
            cluster.displayName());
      }
      consent.require(
          terminal(),
          "This makes %s (cluster ID %s, created at %s) reject writes. The cluster at %s stays the primary, and does not receive this one's data."
              .formatted(
                  cluster.displayName(),
                  clusterId,
                  resource.getMetadata().getCreationTimestamp(),
                  String.join(", ", resource.getSpec().standby().remoteEndpoints())),
          cluster.names().name());
      requests.submitTask(
          cluster, terminal(), "fence", StoreTaskSpec.fence(cluster.names().name(), clusterId));
    }
    return 0;
  }
}
