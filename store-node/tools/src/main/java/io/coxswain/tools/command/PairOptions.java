package io.coxswain.tools.command;

import io.coxswain.tools.standby.GrpcCluster;
import io.coxswain.tools.standby.Promoter;
import java.io.IOException;
import java.util.function.Consumer;
import picocli.CommandLine.Mixin;

/// The flags for connecting to both clusters of a primary and standby pair.
final class PairOptions {
  @Mixin EndpointOptions local = new EndpointOptions();
  @Mixin RemoteOptions remote = new RemoteOptions();

  GrpcCluster local() {
    return new GrpcCluster("the local cluster", local.endpoints());
  }

  GrpcCluster remote() {
    return new GrpcCluster("the remote cluster", remote.endpoints(local.credentials));
  }

  /// Makes the local cluster the primary.
  ///
  /// @param bump added to the revision if `force` is set
  void promote(boolean force, long bump, Consumer<String> progress) throws IOException {
    try (GrpcCluster ours = local();
        GrpcCluster theirs = remote()) {
      Promoter promoter = new Promoter(ours, theirs, progress);
      if (force) {
        promoter.forcePromotion(bump);
      } else {
        promoter.switchOver();
      }
    }
  }
}
