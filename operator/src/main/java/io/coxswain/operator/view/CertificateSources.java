package io.coxswain.operator.view;

import io.coxswain.crd.v1alpha1.SiteSpec;
import io.coxswain.crd.v1alpha1.StandbySpec;
import io.coxswain.crd.v1alpha1.StoreClusterSpec;
import io.coxswain.crd.v1alpha1.TlsSpec;
import io.coxswain.crd.v1alpha1.UserSpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The certificates and passwords that a user or cert-manager provides. The operator only reads them.
///
/// @param secrets the existing Secrets that the spec names or has cert-manager write, by name
/// @param pending cert-manager's reason for each Certificate that is not ready, by name
public record CertificateSources(Map<String, SecretView> secrets, Map<String, String> pending) {
  /// The kind of cert-manager's resource.
  public static final String CERTIFICATE_KIND = "Certificate";

  /// No external certificates: the operator signs them all.
  public static final CertificateSources NONE = new CertificateSources(Map.of(), Map.of());

  public CertificateSources {
    secrets = Map.copyOf(secrets);
    pending = Map.copyOf(pending);
  }

  /// The Secrets to read for a spec.
  public static List<String> secretNames(ClusterNames names, StoreClusterSpec spec) {
    Stream<String> passwords =
        spec.wantedUsers().stream()
            .flatMap(user -> Stream.ofNullable(user.passwordSecretRef()))
            .map(UserSpec.PasswordSecretRef::name);
    Stream<String> certificates =
        Stream.concat(
            Stream.of(CertificatePlane.values())
                .flatMap(plane -> plane.sourceSecret(names, spec).stream()),
            Stream.of(
                    Optional.ofNullable(spec.tls()).map(TlsSpec::clientCASecretName),
                    joinSecret(spec),
                    Optional.ofNullable(spec.standby()).map(StandbySpec::credentialsSecretName))
                .flatMap(Optional::stream));
    return Stream.concat(certificates, passwords).distinct().toList();
  }

  /// The name of the Secret whose certificate a joining site uses for its first calls to the other
  /// sites.
  public static Optional<String> joinSecret(StoreClusterSpec spec) {
    return Optional.ofNullable(spec.site())
        .map(SiteSpec::join)
        .map(SiteSpec.Join::credentialsSecretName);
  }
}
