package io.coxswain.cli.cluster;

import java.time.Instant;
import java.util.List;
import java.util.Map;

/// A cluster, in Kubernetes or not.
public sealed interface Cluster extends AutoCloseable permits KubernetesCluster, EndpointCluster {
  /// As screens and errors call it.
  String title();

  /// Where its members are now, in the order of their names.
  List<Members.Address> addresses();

  Members members();

  /// When certificates end that can be seen from here, by where they lie; those that members show are in their replies.
  Map<String, Instant> certificateEnds();

  @Override
  void close();
}
