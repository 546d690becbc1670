package io.coxswain.tools.command;

import io.coxswain.api.standby.StandbyState;
import io.coxswain.api.standby.StandbyStatus;
import io.coxswain.client.Failures;
import io.coxswain.tools.standby.GrpcCluster;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/// Prints the roles of both clusters.
@Command(
    name = "status",
    description = "Show the role and the revision of both clusters. Fails if one does not respond.")
final class StandbyStatusCommand implements Callable<Integer> {
  @Mixin PairOptions pair = new PairOptions();

  @Override
  public Integer call() {
    return show("local: ", pair.openLocalCluster()) | show("remote:", pair.openRemoteCluster());
  }

  private static int show(String label, GrpcCluster cluster) {
    try (cluster) {
      StandbyStatus status = cluster.describe();
      System.out.printf(
          "%s %016x, revision %d, %s%n",
          label, status.getIncarnation(), status.getRevision(), describeRole(status));
      return 0;
    } catch (IOException failed) {
      return Commands.fail(Failures.describe(failed));
    }
  }

  private static String describeRole(StandbyStatus status) {
    StandbyState state = status.getState();
    String standby = "standby of %016x".formatted(state.getPrimary().getIncarnation());
    return switch (state.getRole()) {
      case PRIMARY ->
          state.getPromotion().getMustFence()
              ? "primary, but the previous primary is not fenced and may accept writes"
              : "primary";
      case STANDBY -> {
        if (state.getDiverged()) {
          yield standby + ", from which it has diverged";
        }
        if (state.getSuccessor() == status.getIncarnation() && state.getSuccessor() != 0) {
          yield standby + ", which has stopped; run standby promote for this cluster";
        }
        yield state.getPrimary().getIndex() == 0 ? standby + ", not replicating yet" : standby;
      }
      case FENCED, UNRECOGNIZED -> "fenced by %016x".formatted(state.getSuccessor());
    };
  }
}
