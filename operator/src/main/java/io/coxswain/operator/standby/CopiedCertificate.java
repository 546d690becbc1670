package io.coxswain.operator.standby;

import io.coxswain.crd.v1alpha1.StandbySpec;
import io.coxswain.operator.view.ClusterView;
import io.coxswain.operator.view.SecretView;
import java.time.Duration;
import java.util.Optional;

/// Checks the expiry of the client certificate with which this cluster calls the other one. It is a
/// copy, which no operator renews.
public final class CopiedCertificate {
  /// How long before expiry the warning starts. The other site's operator renews the original 40
  /// days before it expires.
  private static final Duration NOTICE = Duration.ofDays(30);

  private CopiedCertificate() {}

  /// A warning if the certificate expires soon or has expired; otherwise empty.
  public static Optional<String> expiryWarning(ClusterView view) {
    return Optional.ofNullable(view.spec().standby())
        .map(StandbySpec::credentialsSecretName)
        .flatMap(secret -> expiryWarning(view, secret));
  }

  private static Optional<String> expiryWarning(ClusterView view, String secret) {
    return Optional.ofNullable(view.sources().secrets().get(secret))
        .flatMap(SecretView::keyedCertificate)
        .map(keyed -> keyed.certificate().getNotAfter().toInstant())
        .filter(view.now().plus(NOTICE)::isAfter)
        .map(expiry ->
            "the certificate in Secret %s, which replication and fencing need, %s at %s. In the other site, run kubectl coxswain standby-credentials NAME --secret %s --target-namespace %s, and apply its output here"
                .formatted(
                    secret,
                    view.now().isBefore(expiry) ? "expires" : "expired",
                    expiry,
                    secret,
                    view.names().namespace()));
  }
}
