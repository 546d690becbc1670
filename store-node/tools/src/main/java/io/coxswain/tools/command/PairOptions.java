package io.coxswain.tools.command;

import io.coxswain.tools.standby.ConnectionProblems;
import io.coxswain.tools.standby.GrpcCluster;
import io.coxswain.tools.standby.Pair;
import io.coxswain.tools.standby.PairMemory;
import io.coxswain.tools.standby.Promoter;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import picocli.CommandLine.Mixin;

/// The flags for connecting to both clusters of a primary and standby pair.
final class PairOptions {
  @Mixin EndpointOptions local = new EndpointOptions();
  @Mixin RemoteOptions remote = new RemoteOptions();

  private final PairMemory memory = new PairMemory();

  interface PromoterCall {
    void run(Promoter promoter) throws IOException;
  }

  GrpcCluster openLocalCluster() {
    return new GrpcCluster("the local cluster", local.endpoints());
  }

  GrpcCluster openRemoteCluster() {
    return new GrpcCluster("the remote cluster", remote.endpoints(local.credentials));
  }

  /// Opens connections that last until the process exits.
  Pair connect() {
    return new Pair(openLocalCluster(), openRemoteCluster(), memory);
  }

  /// Runs `call` with a promoter that uses new connections, and closes them afterwards.
  void withPromoter(Consumer<String> progress, PromoterCall call) throws IOException {
    try (GrpcCluster ours = openLocalCluster();
        GrpcCluster theirs = openRemoteCluster()) {
      call.run(new Promoter(new Pair(ours, theirs, memory), progress));
    }
  }

  List<String> certificateWarnings() {
    return Stream.of(local.endpoints(), remote.endpoints(local.credentials))
        .flatMap(cluster ->
            ConnectionProblems.certificateWarning(cluster.credentials(), Instant.now()).stream())
        .distinct()
        .toList();
  }
}
