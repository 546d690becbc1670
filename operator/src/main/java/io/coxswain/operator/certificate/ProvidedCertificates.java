package io.coxswain.operator.certificate;

import io.coxswain.certificates.CertificateTemplate.Usage;
import io.coxswain.certificates.HostNames;
import io.coxswain.certificates.KeyedCertificate;
import io.coxswain.crd.v1alpha1.TlsSpec;
import io.coxswain.operator.view.CertificatePlane;
import io.coxswain.operator.view.CertificateSources;
import io.coxswain.operator.view.ClusterView;
import io.coxswain.operator.view.ObjectView;
import io.coxswain.operator.view.SecretView;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// Validates the certificates that cert-manager or the user provides, so that members never get a
/// certificate that would break their connections.
public final class ProvidedCertificates {
  private ProvidedCertificates() {}

  /// Why a certificate source cannot be used.
  ///
  /// @param message names the field, the Secret and the defect
  /// @param pending whether cert-manager may still issue the certificate; otherwise the user must
  ///     fix the problem
  public record Problem(String message, boolean pending) {}

  /// The first problem of any source, or empty if there is none. Problems that the user must fix
  /// take precedence over pending ones.
  public static Optional<Problem> findProblem(ClusterView view) {
    return Stream.of(
            findProblem(view, CertificatePlane.SERVER),
            findProblem(view, CertificatePlane.PEER),
            clientCaProblem(view))
        .flatMap(Optional::stream)
        .min(Comparator.comparing(Problem::pending));
  }

  private static Optional<Problem> findProblem(ClusterView view, CertificatePlane plane) {
    String field = "spec.tls." + plane.specFieldName();
    return plane
        .sourceSecret(view.names(), view.spec())
        .flatMap(name ->
            plane
                .issuer(view.spec())
                .flatMap(_ -> pendingReason(view, name))
                .map(why -> new Problem("%s: Certificate %s %s".formatted(field, name, why), true))
                .or(() ->
                    checkSecret(
                        view,
                        field,
                        name,
                        secret ->
                            checkCertificate(
                                secret, CertificateProfile.of(view, plane), view.now()))));
  }

  /// The Secret that provides the server or peer certificate; empty if none is configured or it is
  /// unusable.
  static Optional<SecretView> usableSecret(ClusterView view, CertificatePlane plane) {
    return plane
        .sourceSecret(view.names(), view.spec())
        .filter(_ -> findProblem(view, plane).isEmpty())
        .map(view.sources().secrets()::get);
  }

  /// The additional client CAs of `spec.tls.clientCASecretName`. The Optional is empty if that
  /// Secret is unusable.
  static Optional<List<X509Certificate>> clientCas(ClusterView view) {
    return clientCaProblem(view).isPresent()
        ? Optional.empty()
        : Optional.of(
            clientCaSecretName(view)
                .map(view.sources().secrets()::get)
                .map(SecretView::trustedCas)
                .orElse(List.of()));
  }

  private static Optional<String> clientCaSecretName(ClusterView view) {
    return Optional.ofNullable(view.spec().tls()).map(TlsSpec::clientCASecretName);
  }

  private static Optional<Problem> clientCaProblem(ClusterView view) {
    return clientCaSecretName(view)
        .flatMap(name ->
            checkSecret(
                view, "spec.tls.clientCASecretName", name, ProvidedCertificates::checkCaPresent));
  }

  /// Why cert-manager's Certificate is not ready, if it is not. Until it is ready, its Secret may
  /// be left over from a previous issuer or cluster.
  private static Optional<String> pendingReason(ClusterView view, String name) {
    ObjectView.Key key = new ObjectView.Key(CertificateSources.CERTIFICATE_KIND, name);
    if (view.objects().stream().noneMatch(object -> object.key().equals(key))) {
      return Optional.of(
          "does not exist yet; if this persists, check that cert-manager is installed");
    }
    return Optional.ofNullable(view.sources().pending().get(name))
        .map(why ->
            "is not ready (%s); if this persists, run kubectl -n %s describe certificaterequest %s"
                .formatted(why, view.names().namespace(), name));
  }

  private static Optional<Problem> checkSecret(
      ClusterView view, String field, String name, Function<SecretView, Optional<String>> flaws) {
    SecretView secret = view.sources().secrets().get(name);
    String refusal = view.unreadable().get(new ObjectView.Key("Secret", name));
    Optional<String> flaw;
    if (view.names().secrets().contains(name)) {
      flaw = Optional.of("has a name that is reserved for the operator; use another name");
    } else if (secret == null) {
      flaw =
          Optional.of(
              refusal == null ? "does not exist in this namespace" : "cannot be read: " + refusal);
    } else {
      flaw = flaws.apply(secret);
    }
    return flaw.map(found -> new Problem("%s: Secret %s %s".formatted(field, name, found), false));
  }

  private static Optional<String> checkCertificate(
      SecretView secret, CertificateProfile profile, Instant now) {
    Optional<KeyedCertificate> keyed = secret.keyedCertificate();
    if (keyed.isEmpty()) {
      return Optional.of(
          "must contain a certificate in tls.crt and its private key in tls.key, both as"
              + " unencrypted PEM");
    }
    X509Certificate leaf = keyed.get().certificate();
    Instant from = leaf.getNotBefore().toInstant();
    Instant until = leaf.getNotAfter().toInstant();
    List<String> names =
        profile.required().stream().filter(name -> !HostNames.coversHost(leaf, name)).toList();
    List<String> usages =
        profile.usages().stream()
            .sorted()
            .filter(usage -> !usage.isAllowedBy(leaf))
            .map(Usage::label)
            .toList();
    return errorUnless(
            secret.keyMatches(),
            "has a tls.key that does not match the first certificate in tls.crt")
        .or(() ->
            errorUnless(!now.isBefore(from), "has a certificate that is not valid before " + from))
        .or(() -> errorUnless(now.isBefore(until), "has a certificate that expired at " + until))
        .or(() ->
            errorUnless(
                names.isEmpty(),
                "has a certificate that lacks the DNS names " + String.join(", ", names)))
        .or(() ->
            errorUnless(
                usages.isEmpty(),
                "has a certificate that lacks the usage " + String.join(", ", usages)))
        .or(() -> checkCaPresent(secret))
        .or(() ->
            errorUnless(
                Chains.isTrusted(secret, secret.trustedCas(), now),
                "has a certificate that is not signed by a valid CA in ca.crt; append any"
                    + " intermediate certificates to tls.crt"));
  }

  private static Optional<String> checkCaPresent(SecretView secret) {
    return errorUnless(
        !secret.trustedCas().isEmpty(), "must contain the CA certificate in ca.crt, as PEM");
  }

  private static Optional<String> errorUnless(boolean valid, String flaw) {
    return valid ? Optional.empty() : Optional.of(flaw);
  }
}
