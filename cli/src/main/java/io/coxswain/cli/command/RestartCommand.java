package io.coxswain.cli.command;

import io.coxswain.cli.cluster.KubernetesCluster;
import io.coxswain.crd.v1alpha1.StoreTaskSpec;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
    name = "restart",
    description = "Restart members one at a time (rolling restart), with the leader last.")
final class RestartCommand extends Subcommand {
  @Parameters(index = "0", paramLabel = "NAME", description = NAME)
  String name = "";

  @Parameters(
      index = "1..*",
      paramLabel = "MEMBER",
      description = "The members to restart. Default: all members.")
  List<String> members = new ArrayList<>();

  @Mixin Consent consent = new Consent();
  @Mixin Requests requests = new Requests();

  @Override
  public Integer call() throws IOException, InterruptedException {
    try (KubernetesCluster cluster =
        target()
            .openKubernetes(
                name, "Restart the processes one at a time; see deploy/systemd/README.md.")) {
      if (Requests.requireMembers(cluster, members).size() == 1) {
        consent.require(
            terminal(),
            cluster.displayName()
                + " has only one member, so it is unavailable during the restart.",
            "yes");
      }
      requests.submitTask(
          cluster,
          terminal(),
          "restart",
          StoreTaskSpec.restart(cluster.names().name(), members.isEmpty() ? null : members));
    }
    return 0;
  }
}
