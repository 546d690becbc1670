package io.coxswain.operator.standby;

import io.coxswain.crd.v1alpha1.StandbySpec;
import io.coxswain.operator.backup.Standbys;
import io.coxswain.operator.view.ClusterView;
import io.coxswain.operator.view.SecretView;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/// Checks the expiry of the client certificates with which the clusters of a pair call each other.
/// The user copies these certificates between the sites, so no operator renews them.
public final class CopiedCertificate {
  /// How long before expiry the warning starts. The other site's operator renews the original 40
  /// days before it expires.
  private static final Duration NOTICE = Duration.ofDays(30);

  private CopiedCertificate() {}

  /// A warning if either site's copy expires soon or has expired; otherwise empty.
  public static Optional<String> expiryWarning(ClusterView view) {
    return Optional.ofNullable(view.spec().standby())
        .map(StandbySpec::credentialsSecretName)
        .flatMap(secret -> localWarning(view, secret).or(() -> remoteWarning(view)));
  }

  private static Optional<String> remoteWarning(ClusterView view) {
    return Standbys.replicatorReport(view)
        .map(report -> report.getRemote().getSite().getCertificateExpirySeconds())
        .filter(seconds -> seconds != 0)
        .map(Instant::ofEpochSecond)
        .flatMap(expiry -> describeIfDue(view, expiry))
        .map(expires ->
            "the other site's certificate for this cluster, which replication and fencing need, %s. Run kubectl coxswain standby-credentials %s -n %s --secret NAME, where NAME is the other cluster's spec.standby.credentialsSecretName, and apply its output there"
                .formatted(expires, view.names().name(), view.names().namespace()));
  }

  private static Optional<String> localWarning(ClusterView view, String secret) {
    return Optional.ofNullable(view.sources().secrets().get(secret))
        .flatMap(SecretView::keyedCertificate)
        .map(keyed -> keyed.certificate().getNotAfter().toInstant())
        .flatMap(expiry -> describeIfDue(view, expiry))
        .map(expires ->
            "the certificate in Secret %s, which replication and fencing need, %s. In the other site, run kubectl coxswain standby-credentials NAME --secret %s --target-namespace %s, and apply its output here"
                .formatted(secret, expires, secret, view.names().namespace()));
  }

  private static Optional<String> describeIfDue(ClusterView view, Instant expiry) {
    return view.now().plus(NOTICE).isAfter(expiry)
        ? Optional.of((view.now().isBefore(expiry) ? "expires at " : "expired at ") + expiry)
        : Optional.empty();
  }
}
