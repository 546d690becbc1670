package io.coxswain.server.node.warmup;

import io.coxswain.server.base.config.NodeConfig;
import io.coxswain.server.base.config.WarmUpMode;
import io.coxswain.server.base.world.Endpoint;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/// The clusters, requests and duration of a warm-up.
///
/// @param transports the TLS combinations, each of which gets its own scratch cluster
/// @param parent the parent of the scratch directory
/// @param requests the number of requests per transport
/// @param duration the time after which a transport starts no further round of requests
/// @param timeout the time after which a scratch cluster is stopped, even during a round
public record WarmUpPlan(
    WarmUpMode mode,
    List<ScratchCluster.Transport> transports,
    Path parent,
    int requests,
    Duration duration,
    Duration timeout) {
  /// The location of the scratch data. `/dev/shm` is writable even with a read-only root file
  /// system, and an fsync there does not delay the real member's fsyncs.
  private static final Path SHARED_MEMORY = Path.of("/dev/shm");

  /// The number of warm-up requests. There are enough of them for a method that runs once per write
  /// to reach the C2 compile threshold in `aot.options`.
  private static final int REQUESTS = 25_000;

  static WarmUpPlan of(NodeConfig config) {
    WarmUpMode mode = config.features().warmUp();
    if (mode == WarmUpMode.TRAINING) {
      return new WarmUpPlan(
          mode,
          List.of(
              new ScratchCluster.Transport(true, true), new ScratchCluster.Transport(false, false)),
          SHARED_MEMORY.toFile().canWrite()
              ? SHARED_MEMORY
              : Path.of(System.getProperty("java.io.tmpdir")),
          REQUESTS,
          Duration.ofSeconds(18),
          Duration.ofMinutes(3));
    }
    var own =
        new ScratchCluster.Transport(
            config.urls().listenClient().stream().anyMatch(Endpoint::isTls),
            config.urls().listenPeer().stream().anyMatch(Endpoint::isTls));
    return new WarmUpPlan(
        mode,
        List.of(own),
        SHARED_MEMORY,
        REQUESTS,
        Duration.ofSeconds(44),
        Duration.ofSeconds(46));
  }
}
