package io.coxswain.harness;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// The URLs of one member under test, which etcd and Coxswain take by the same flags.
///
/// @param advertisedPeer differs from `listenPeer` behind a [Relay]
public record MemberUrls(String client, String listenPeer, String advertisedPeer) {
  public MemberUrls(String client, String peer) {
    this(client, peer, peer);
  }

  /// Plaintext URLs with free ports on loopback.
  public static MemberUrls free() {
    return new MemberUrls(FreePorts.url(), FreePorts.url());
  }

  /// The flags of a member that bootstraps this `--initial-cluster`.
  public List<String> flags(String initialCluster) {
    return List.of(
        "--listen-client-urls=" + client,
        "--advertise-client-urls=" + client,
        "--listen-peer-urls=" + listenPeer,
        "--initial-advertise-peer-urls=" + advertisedPeer,
        "--initial-cluster=" + initialCluster);
  }

  /// The flags of a member that has the default name and bootstraps a cluster alone.
  public List<String> flagsAlone(Path data) {
    return Stream.concat(
            Stream.of("--data-dir=" + data), flags("default=" + advertisedPeer).stream())
        .toList();
  }
}
