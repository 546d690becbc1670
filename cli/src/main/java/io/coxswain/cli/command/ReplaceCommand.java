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
    description = "Deletes a member's volume; a fresh member copies the data from the others.")
final class ReplaceCommand extends Subcommand {
  @Parameters(index = "0", paramLabel = "NAME", description = NAME)
  String name = "";

  @Parameters(index = "1", paramLabel = "MEMBER", description = "Such as config-1.")
  String member = "";

  @Mixin Consent consent = new Consent();
  @Mixin Requests requests = new Requests();

  @Override
  public Integer call() throws IOException, InterruptedException {
    try (KubernetesCluster cluster =
        target()
            .kubernetes(
                name,
                "Type etcdctl member remove, then member add, and start it with an empty data"
                    + " directory.")) {
      int copies = Requests.requireMembers(cluster, List.of(member)).size();
      consent.require(
          terminal(),
          "This deletes the volume %s of %s, one of %d copies of the data. The operator refuses unless the others make a quorum without it."
              .formatted(cluster.names().volume(member), cluster.title(), copies),
          member);
      StoreTaskSpec.ReplaceMember replace = new StoreTaskSpec.ReplaceMember(member);
      requests.task(
          cluster,
          terminal(),
          "replace",
          new StoreTaskSpec(cluster.names().name(), null, null, replace, null, null, null, null));
    }
    return 0;
  }
}
