package io.coxswain.cli.report;

import io.coxswain.cli.report.ClusterReport.Problem;
import io.coxswain.crd.v1alpha1.StoreCluster;
import java.util.Optional;
import java.util.Set;

/// Warns of a cluster that accepts plaintext clients from outside Kubernetes.
final class Exposure {
  private static final Set<String> EXTERNAL = Set.of("LoadBalancer", "NodePort");

  private Exposure() {}

  static Optional<Problem> problem(StoreCluster cluster) {
    return Optional.ofNullable(cluster.getSpec())
        .filter(spec -> spec.tls() == null)
        .map(spec -> spec.wantedClientService().type())
        .filter(EXTERNAL::contains)
        .map(type ->
            new Problem(
                "ExposedWithoutTls",
                "",
                false,
                null,
                "spec.clientService.type is %s and spec.tls is not set: anyone who can reach the Service can read and write all keys"
                    .formatted(type),
                "",
                "Enable TLS as docs/security.md describes, or set spec.clientService.type to"
                    + " ClusterIP."));
  }
}
