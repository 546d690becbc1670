package io.coxswain.cli.cluster;

import java.time.Instant;
import java.util.List;
import java.util.Map;

/// The cluster that a command works on, inside or outside Kubernetes.
public sealed interface Cluster extends AutoCloseable permits KubernetesCluster, EndpointCluster {
  /// The cluster's name in output and error messages.
  String displayName();

  /// The members' current addresses, ordered by member name.
  List<Members.Address> addresses();

  /// The addresses that are known without querying a member: the given endpoints, or the pods.
  List<Members.Address> entryAddresses();

  Members members();

  /// The expiry times of the certificates that the CLI can read, keyed by their location. The
  /// expiry of a certificate that a member presents is in its [Reply].
  Map<String, Instant> certificateExpiries();

  @Override
  void close();
}
