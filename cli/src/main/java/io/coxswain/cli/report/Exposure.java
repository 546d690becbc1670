package io.coxswain.cli.report;

import io.coxswain.client.report.Problem;
import io.coxswain.crd.v1alpha1.StoreCluster;
import io.coxswain.operator.assess.PlaintextExposure;
import java.util.Optional;

/// Reports a cluster that accepts plaintext clients from outside Kubernetes.
final class Exposure {
  private Exposure() {}

  static Optional<Problem> findPlaintextProblem(StoreCluster cluster) {
    return Optional.ofNullable(cluster.getSpec())
        .flatMap(PlaintextExposure::of)
        .map(exposure ->
            new Problem(
                "ExposedWithoutTls",
                "",
                exposure.unrestricted(),
                null,
                exposure.message(),
                "",
                "Enable TLS as docs/security.md describes, or set spec.clientService.type to"
                    + " ClusterIP."));
  }
}
