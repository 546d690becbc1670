package io.coxswain.cli.command;

import io.coxswain.cli.cluster.KubernetesCluster;
import io.coxswain.crd.v1alpha1.StoreTaskSpec;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(name = "restart", description = "Restarts members one after the other, the leader last.")
final class RestartCommand extends Subcommand {
  @Parameters(index = "0", paramLabel = "NAME", description = NAME)
  String name = "";

  @Parameters(index = "1..*", paramLabel = "MEMBER", description = "Default: all.")
  List<String> members = new ArrayList<>();

  @Mixin Consent consent = new Consent();
  @Mixin Requests requests = new Requests();

  @Override
  public Integer call() throws IOException, InterruptedException {
    try (KubernetesCluster cluster =
        target().kubernetes(name, "Restart the processes one by one: deploy/systemd/README.md")) {
      if (Requests.requireMembers(cluster, members).size() == 1) {
        consent.require(
            terminal(),
            cluster.title() + " has one member: nothing is read or written while it restarts.",
            "yes");
      }
      StoreTaskSpec.Restart restart = new StoreTaskSpec.Restart(members.isEmpty() ? null : members);
      requests.task(
          cluster,
          terminal(),
          "restart",
          new StoreTaskSpec(cluster.names().name(), null, restart, null, null, null, null, null));
    }
    return 0;
  }
}
