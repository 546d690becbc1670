package io.coxswain.operator.view;

import io.coxswain.crd.v1alpha1.CertificateSourceSpec;
import io.coxswain.crd.v1alpha1.StoreClusterSpec;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;

/// The two TLS ports of a member. Each has its own certificate, which can come from its own source.
public enum CertificatePlane {
  /// The client port.
  SERVER,
  /// The peer port.
  PEER;

  /// The name of this port's field in `spec.tls`.
  public String specFieldName() {
    return name().toLowerCase(Locale.ROOT);
  }

  /// The external source of this port's certificate; empty if the operator signs it or TLS is off.
  public Optional<CertificateSourceSpec> source(StoreClusterSpec spec) {
    return Optional.ofNullable(spec.tls()).map(tls -> this == SERVER ? tls.server() : tls.peer());
  }

  /// The cert-manager issuer of this port's certificate, if there is one.
  public Optional<CertificateSourceSpec.IssuerRef> issuer(StoreClusterSpec spec) {
    return source(spec).map(CertificateSourceSpec::issuerRef);
  }

  /// The Secret that the members mount.
  public String mountedSecret(ClusterNames names) {
    return this == SERVER ? names.serverSecret() : names.peerSecret();
  }

  /// The name of the cert-manager Certificate and of the Secret that cert-manager writes.
  public String certManagerName(ClusterNames names) {
    return "%s-%s-issued".formatted(names.name(), specFieldName());
  }

  /// The Secret that this port's certificate is copied from; empty if the operator signs it.
  public Optional<String> sourceSecret(ClusterNames names, StoreClusterSpec spec) {
    return source(spec)
        .map(source -> Objects.requireNonNullElse(source.secretName(), certManagerName(names)));
  }
}
