package io.coxswain.tools.command;

import io.coxswain.api.standby.BootstrapVerdict;
import io.coxswain.client.ClientCredentials;
import io.coxswain.client.Failures;
import io.coxswain.tools.standby.GrpcCluster;
import io.coxswain.tools.standby.PairTable;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/// Checks whether the remote cluster holds data, before a new primary is bootstrapped in this site.
@Command(
    name = "check-bootstrap",
    description =
        "Check whether a new, empty primary may start in this site. Exits with 3 if the remote"
            + " cluster holds data, and with 0 if it is empty, and with 1 if it does not respond.")
final class CheckBootstrapCommand implements Callable<Integer> {
  private static final int MUST_WAIT = 3;

  @Mixin RemoteOptions remote = new RemoteOptions();

  @Override
  public Integer call() {
    try (GrpcCluster cluster =
        new GrpcCluster(
            "the remote cluster", remote.endpoints(ClientCredentials.fromDirectory(null)))) {
      if (PairTable.bootstrapVerdict(cluster.describe()) == BootstrapVerdict.REMOTE_HAS_DATA) {
        System.out.println(
            "The remote cluster holds data. Make it the primary if it is not, and create this"
                + " cluster as its standby.");
        return MUST_WAIT;
      }
      System.out.println("The remote cluster is empty.");
    } catch (IOException silent) {
      return Commands.fail(
          "a new cluster could become a second primary, because there is no response from "
              + Failures.describe(silent));
    }
    return 0;
  }
}
