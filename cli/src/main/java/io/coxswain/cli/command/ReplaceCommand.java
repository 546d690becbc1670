package io.coxswain.cli.command;

import io.coxswain.cli.cluster.KubernetesCluster;
import io.coxswain.crd.v1alpha1.StoreTaskSpec;
import java.io.IOException;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
    name = "replace",
    description =
        "Delete a member's volume and replace it with a new member that replicates from the"
            + " others.")
final class ReplaceCommand extends Subcommand {
  @Parameters(index = "0", paramLabel = "NAME", description = NAME)
  String name = "";

  @Parameters(
      index = "1",
      paramLabel = "MEMBER",
      description = "The member to replace, such as config-1.")
  String member = "";

  @Mixin Consent consent = new Consent();
  @Mixin Requests requests = new Requests();

  @Override
  public Integer call() throws IOException, InterruptedException {
    try (KubernetesCluster cluster =
        target()
            .openKubernetes(
                name,
                "Run etcdctl member remove and etcdctl member add, then start the member with an"
                    + " empty data directory.")) {
      int copies = Requests.requireMembers(cluster, List.of(member)).size();
      consent.require(
          terminal(),
          "This deletes the volume %s of %s, which holds one of %d copies of the data. The operator rejects the request unless the other members form a quorum."
              .formatted(cluster.names().volume(member), cluster.displayName(), copies),
          member);
      requests.submitTask(
          cluster,
          terminal(),
          "replace",
          StoreTaskSpec.replaceMember(cluster.names().name(), member));
    }
    return 0;
  }
}
