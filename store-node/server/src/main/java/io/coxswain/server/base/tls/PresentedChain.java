package io.coxswain.server.base.tls;

import com.google.common.base.Throwables;
import io.coxswain.certificates.HostNames;
import io.coxswain.server.base.tls.HandshakeFailure.Kind;
import java.security.SignatureException;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateParsingException;
import java.security.cert.PKIXReason;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// A certificate chain that the remote side presented. It can explain why the JDK rejected the
/// chain, since the JDK reports most causes as "unable to find valid certification path".
///
/// @param chain the chain as the other side sent it
/// @param usage whether it was presented as a client or a server certificate
record PresentedChain(
    TlsSide side, TrustedCas authorities, List<X509Certificate> chain, Usage usage, Instant now) {

  private static final String ANY_USAGE = "2.5.29.37.0";

  /// An extended key usage.
  enum Usage {
    SERVER("serverAuth", "1.3.6.1.5.5.7.3.1"),
    CLIENT("clientAuth", "1.3.6.1.5.5.7.3.2");

    private final String word;
    private final String oid;

    Usage(String word, String oid) {
      this.word = word;
      this.oid = oid;
    }

    boolean isAllowedBy(X509Certificate certificate) {
      try {
        List<String> usages = certificate.getExtendedKeyUsage();
        return usages == null || !Collections.disjoint(usages, List.of(oid, ANY_USAGE));
      } catch (CertificateParsingException unreadable) {
        return false;
      }
    }

    @Override
    public String toString() {
      return word;
    }
  }

  HandshakeFailure explainRejection(CertificateException rejection) {
    Optional<X509Certificate> outdated = findExpiredOrNotYetValid();
    if (outdated.isPresent()) {
      return validityFailure(outdated.get());
    }
    if (authorities.valid().isEmpty()
        || Throwables.getCausalChain(rejection).stream()
            .anyMatch(PresentedChain::isNoTrustPathError)) {
      return failure(
          Kind.UNKNOWN_CA,
          "the certificate is signed by an unknown authority, "
              + chain.getLast().getIssuerX500Principal().getName(),
          "add its CA to %s, and intermediate CAs to the other side's certificate file"
              .formatted(side.caFlag()));
    }
    if (!usage.isAllowedBy(chain.getFirst())) {
      return usageFailure();
    }
    return failure(
        Kind.INVALID,
        "the certificate is invalid: " + Throwables.getRootCause(rejection).getMessage(),
        "inspect it with openssl x509 -noout -text, and issue it again");
  }

  HandshakeFailure usageFailure() {
    return failure(
        Kind.WRONG_USAGE,
        "the certificate lacks the extended key usage " + usage,
        side == TlsSide.PEERS
            ? "issue peer certificates for both serverAuth and clientAuth"
            : "issue it for " + usage);
  }

  HandshakeFailure hostNameFailure(String host) {
    List<String> names = HostNames.listAll(chain.getFirst());
    return failure(
        Kind.WRONG_NAME,
        "the certificate is not valid for %s: %s"
            .formatted(host, names.isEmpty() ? "it has no SAN" : "its SANs are " + names),
        "add %s to its subject alternative names, or use one of them in the peer URL"
            .formatted(host));
  }

  /// Finds a certificate that is expired or not yet valid, in the chain or among the trusted CAs
  /// that issued it.
  private Optional<X509Certificate> findExpiredOrNotYetValid() {
    Stream<X509Certificate> roots =
        authorities.invalid().stream()
            .filter(this::isIssuer)
            .filter(_ -> authorities.valid().stream().noneMatch(this::isIssuer));
    return Stream.concat(chain.stream().filter(one -> !TrustedCas.isValid(one, now)), roots)
        .findFirst();
  }

  private boolean isIssuer(X509Certificate authority) {
    return chain.stream()
        .anyMatch(one -> one.getIssuerX500Principal().equals(authority.getSubjectX500Principal()));
  }

  private HandshakeFailure validityFailure(X509Certificate outdated) {
    String which =
        outdated.equals(chain.getFirst())
            ? "the certificate"
            : "the certificate's CA " + outdated.getSubjectX500Principal().getName();
    Instant from = outdated.getNotBefore().toInstant();
    return now.isBefore(from)
        ? failure(
            Kind.EXPIRED,
            "%s is not valid before %s".formatted(which, from),
            "check the clocks of this host and of the issuer")
        : failure(
            Kind.EXPIRED,
            "%s expired at %s".formatted(which, outdated.getNotAfter().toInstant()),
            "renew it");
  }

  private static boolean isNoTrustPathError(Throwable cause) {
    return cause instanceof CertPathBuilderException
        || cause instanceof SignatureException
        || (cause instanceof CertPathValidatorException invalid
            && invalid.getReason() == PKIXReason.NO_TRUST_ANCHOR);
  }

  HandshakeFailure failure(Kind kind, String reason, String remedy) {
    return new HandshakeFailure(kind, Optional.of(chain.getFirst()), reason, remedy);
  }
}
